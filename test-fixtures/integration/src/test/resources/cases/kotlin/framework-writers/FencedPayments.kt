import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.mybatis.dynamic.sql.SqlBuilder.isEqualTo
import org.mybatis.dynamic.sql.SqlBuilder.isLessThan
import org.mybatis.dynamic.sql.SqlBuilder.update
import org.mybatis.dynamic.sql.SqlTable
import org.mybatis.dynamic.sql.render.RenderingStrategies
import org.mybatis.dynamic.sql.util.mybatis3.CommonUpdateMapper

private val invoice = SqlTable.of("invoice")
private val key = invoice.column<Long>("id")
private val writerEpoch = invoice.column<Long>("writer_epoch")

class FencedPayments {
    // expect: none
    @FencedWrite("invoice")
    fun fenced(mapper: CommonUpdateMapper, id: Long, @FencingEpoch epoch: Long) = mapper.update(
        update(invoice).set(writerEpoch).equalTo(epoch).where(key, isEqualTo(id))
            .and(writerEpoch, isLessThan(epoch)).build().render(RenderingStrategies.MYBATIS3),
    )

    // expect: MissingEpochPredicate
    @FencedWrite("invoice")
    fun widened(mapper: CommonUpdateMapper, id: Long, @FencingEpoch epoch: Long) = mapper.update(
        update(invoice).set(writerEpoch).equalTo(epoch).where(key, isEqualTo(id))
            .or(writerEpoch, isLessThan(epoch)).build().render(RenderingStrategies.MYBATIS3),
    )

    // expect: EpochNotFromClaim
    @FencedWrite("invoice")
    fun otherValue(mapper: CommonUpdateMapper, id: Long, @FencingEpoch epoch: Long) = mapper.update(
        update(invoice).set(writerEpoch).equalTo(epoch).where(key, isEqualTo(id))
            .and(writerEpoch, isLessThan(id)).build().render(RenderingStrategies.MYBATIS3),
    )
}
