import dev.fencing.annotations.*;
import java.util.UUID;
import org.apache.ibatis.annotations.*;

@Mapper
interface TicketMapper {

    @ClaimStatement
    @Update("UPDATE jobs SET status = 'claimed', ticket = #{ticket} WHERE id = #{id} AND status = 'new'")
    int claim(@Param("id") long id, @Param("ticket") String ticket);

    // expect: UnfencedClaim
    @ClaimStatement
    @Update("UPDATE jobs SET status = 'claimed', ticket = #{ticket} WHERE id = #{id} AND status = 'new'")
    int claimInLoop(@Param("id") long id, @Param("ticket") UUID ticket);

    @Update("UPDATE jobs SET status = 'done' WHERE id = #{id} AND ticket = #{ticket}")
    int finish(@Param("id") long id, @Param("ticket") @FencingEpoch String ticket);

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    @Delete("DELETE FROM stock WHERE writer_epoch < #{ticket}")
    int asEpoch(@Param("ticket") @FencingEpoch UUID ticket);
}
