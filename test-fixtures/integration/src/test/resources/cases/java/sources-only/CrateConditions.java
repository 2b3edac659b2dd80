package cases.querydsl;

import com.querydsl.core.types.dsl.BooleanExpression;

final class CrateConditions {

    private CrateConditions() {}

    static BooleanExpression olderThan(long epoch) {
        return QCrate.crate.epoch.lt(epoch);
    }

    static BooleanExpression notNewerThan(long epoch) {
        return QCrate.crate.epoch.loe(epoch);
    }
}
