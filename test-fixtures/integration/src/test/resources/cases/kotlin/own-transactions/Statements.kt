package shop

import dev.fencing.annotations.FencingEpoch
import org.apache.ibatis.annotations.Mapper
import org.apache.ibatis.annotations.Param
import org.apache.ibatis.annotations.Select
import org.apache.ibatis.annotations.Update

@Mapper
interface Statements {
    @Select("SELECT id FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch} FOR UPDATE")
    fun lock(@Param("id") id: Long, @Param("epoch") @FencingEpoch epoch: Long): Long?

    @Select("SELECT COUNT(*) FROM jobs WHERE id = #{job.id} AND lease_epoch = #{job.epoch} FOR UPDATE")
    fun count(@Param("job") job: Job): Int

    @Update("UPDATE invoice SET total = total + #{amount} WHERE id = #{id}")
    fun bill(@Param("id") id: Long, @Param("amount") amount: Long)
}
