import dev.fencing.annotations.*;
import org.apache.ibatis.annotations.*;

@Mapper
interface JobMapper {

    @Select("SELECT * FROM jobs WHERE id = #{id}")
    Job find(long id);

    @Select("SELECT * FROM jobs WHERE id = #{id} AND lease_epoch = #{epoch}")
    Job findOwn(@Param("id") long id, @Param("epoch") @FencingEpoch int epoch);

    @Insert("INSERT INTO jobs (id, status, lease_epoch) VALUES (#{id}, 'pending', #{epoch})")
    int add(Job job);

    @Update("UPDATE jobs SET status = 'done' WHERE id = #{id} AND lease_epoch = #{epoch}")
    int finish(Job job);

    @FencedWrite("stock")
    @Delete("DELETE FROM stock WHERE writer_epoch < #{epoch}")
    int clear(@Param("epoch") @FencingEpoch long epoch);

    // expect: UnfencedClaim
    @ClaimStatement
    @Select("SELECT * FROM jobs WHERE status = 'pending'")
    Job onlyReads();
}
