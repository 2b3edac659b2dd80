package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

/** Its callers answer for its write. */
class Invoices {
    @Autowired JdbcTemplate jdbc;

    public void add(long id, long amount) {
        jdbc.update(Queue.BILL, amount, id);
    }
}
