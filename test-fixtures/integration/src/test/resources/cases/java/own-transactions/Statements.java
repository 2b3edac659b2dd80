package shop;

import dev.fencing.annotations.FencingEpoch;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;

@Mapper
interface Statements {
    @Select("SELECT id FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch} FOR UPDATE")
    Long lock(@Param("id") long id, @Param("epoch") @FencingEpoch long epoch);

    @Select("SELECT COUNT(*) FROM jobs WHERE id = #{job.id} AND lease_epoch = #{job.epoch} FOR UPDATE")
    int count(@Param("job") Job job);

    @Update("UPDATE invoice SET total = total + #{amount} WHERE id = #{id}")
    void bill(@Param("id") long id, @Param("amount") long amount);
}
