package example.trap;

import org.springframework.jdbc.core.JdbcTemplate;

public enum EnumRunnerStore {
    RESET("UPDATE account SET balance = 0"),
    COUNT("SELECT count(*) FROM account");
    final String sql;

    EnumRunnerStore(String text) {
        this.sql = text;
    }

    void runOn(JdbcTemplate jdbc) {
        jdbc.execute(sql);
    }
}
