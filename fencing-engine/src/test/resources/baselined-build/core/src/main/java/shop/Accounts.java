package shop;

import dev.fencing.annotations.NonJobWriter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Accounts {
    JdbcTemplate jdbc;
    AccountRepository repository;

    public void reset() {
        jdbc.update("UPDATE account SET balance = 0");
    }

    public void close(long id) {
        repository.deleteById(id);
    }

    @Transactional
    public void empty(long id) {
        repository.findById(id).orElseThrow().setBalance(0);
    }

    @NonJobWriter(tables = "account", reason = "the form")
    public void credit(long id) {
        jdbc.update("UPDATE account SET balance = balance + 1 WHERE id = ?", id);
    }
}
