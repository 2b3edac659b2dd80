package example;

import dev.fencing.annotations.ClaimStatement;
import java.util.List;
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

    @Delete("<script>DELETE FROM mails WHERE status IN <foreach collection='ended' item='each' open='(' separator=',' close=')'>#{each}</foreach></script>")
    int purgeAll(@Param("ended") List<Status> ended);

    // expect: UnfencedAcknowledgement
    @Delete("<script>DELETE FROM mails WHERE status IN <foreach collection='held' item='each' open='(' separator=',' close=')'>#{each}</foreach></script>")
    int purgeSecond(@Param("ended") List<Status> ended, @Param("held") List<Status> held);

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
        mails.purgeAll(List.of(Status.DONE, Status.FAILED));
        mails.purgeSecond(List.of(Status.DONE), List.of(Status.RUNNING));
        mails.purgeByProperty(Status.DONE);
        mails.free(Status.RUNNING, Status.PENDING);
        return mails.take(1, Status.RUNNING, "mailer") == 1;
    }
}
