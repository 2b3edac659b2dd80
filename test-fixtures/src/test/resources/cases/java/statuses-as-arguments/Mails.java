package example;

import dev.fencing.annotations.ClaimStatement;
import org.apache.ibatis.annotations.Delete;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Update;

@Mapper
interface Mails {

    @Update("UPDATE mails SET status = #{to} WHERE status = #{from} AND lease_expires_at < now()")
    int reap(@Param("from") Status from, @Param("to") Status to);

    @Delete("DELETE FROM mails WHERE status = #{status}")
    int purge(Status status);

    // The constants prove the claim, and its ticket is still judged.
    // expect: UnfencedClaim
    @ClaimStatement
    @Update("UPDATE mails SET status = #{held}, ticket = #{ticket} WHERE id = #{id} AND status <> #{held}")
    int take(long id, Status held, String ticket);

    // expect: UnfencedAcknowledgement
    @Delete("DELETE FROM mails WHERE status = #{status.declaringClass.simpleName}")
    int purgeByProperty(@Param("status") Status status);

    // expect: UnfencedClaim
    @Update("UPDATE mails SET status = #{to} WHERE status = #{from}")
    int free(@Param("from") Status from, @Param("to") Status to);
}

class Mailer {
    Mails mails;

    public boolean tidy() {
        mails.reap(Status.RUNNING, Status.PENDING);
        mails.purge(Status.DONE);
        mails.purgeByProperty(Status.DONE);
        mails.free(Status.RUNNING, Status.PENDING);
        return mails.take(1, Status.RUNNING, "mailer") == 1;
    }
}
