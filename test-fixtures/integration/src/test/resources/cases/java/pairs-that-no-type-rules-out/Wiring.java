package shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class Wiring {
    static void connect(Fields.OldArchive archive) {
        archive.template = new JdbcTemplate(new DriverManagerDataSource("jdbc:postgresql:archive"));
    }
}
