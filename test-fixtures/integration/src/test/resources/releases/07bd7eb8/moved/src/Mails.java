package shop;

import dev.fencing.annotations.ClaimStatement;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Update;

enum Delivery { NEW, HELD }

@Mapper
interface Mails {
    @ClaimStatement
    @Update("UPDATE mails SET status = #{held}, ticket = #{ticket} WHERE id = #{id} AND status <> #{held}")
    int take(long id, Delivery held, String ticket);
}

class Mailer {
    Mails mails;

    boolean take(long id) {
        return mails.take(id, Delivery.HELD, "mailer") == 1;
    }
}
