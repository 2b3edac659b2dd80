import static org.mybatis.dynamic.sql.SqlBuilder.*;

import dev.fencing.annotations.*;
import org.mybatis.dynamic.sql.*;
import org.mybatis.dynamic.sql.render.RenderingStrategies;
import org.mybatis.dynamic.sql.util.mybatis3.CommonUpdateMapper;

class FencedPayments {
    static final SqlTable invoice = SqlTable.of("invoice");
    static final SqlColumn<Long> key = invoice.column("id");
    static final SqlColumn<Long> writerEpoch = invoice.column("writer_epoch");

    // expect: none
    @FencedWrite("invoice")
    int fenced(CommonUpdateMapper mapper, long id, @FencingEpoch long epoch) {
        return mapper.update(update(invoice).set(writerEpoch).equalTo(epoch).where(key, isEqualTo(id))
                .and(writerEpoch, isLessThan(epoch)).build().render(RenderingStrategies.MYBATIS3));
    }

    // expect: MissingEpochPredicate
    @FencedWrite("invoice")
    int widened(CommonUpdateMapper mapper, long id, @FencingEpoch long epoch) {
        return mapper.update(update(invoice).set(writerEpoch).equalTo(epoch).where(key, isEqualTo(id))
                .or(writerEpoch, isLessThan(epoch)).build().render(RenderingStrategies.MYBATIS3));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("invoice")
    int otherValue(CommonUpdateMapper mapper, long id, @FencingEpoch long epoch) {
        return mapper.update(update(invoice).set(writerEpoch).equalTo(epoch).where(key, isEqualTo(id))
                .and(writerEpoch, isLessThan(id)).build().render(RenderingStrategies.MYBATIS3));
    }
}
