package cases.jdbctemplate;

import java.sql.Connection;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.io.support.EncodedResource;
import org.springframework.jdbc.datasource.init.DatabasePopulatorUtils;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/** Files that Spring runs as SQL. */
class Scripts {

    void sqlFile(Connection con) {
        // expect: none
        ScriptUtils.executeSqlScript(con, new ClassPathResource("db/repair.sql"));
    }

    void otherFile(Connection con) {
        // expect: UnverifiableSql
        ScriptUtils.executeSqlScript(con, new ClassPathResource("db/repair.txt"));
    }

    void given(Connection con, Resource resource) {
        // expect: UnverifiableSql
        ScriptUtils.executeSqlScript(con, resource);
    }

    void populator(DataSource source) {
        // expect: UnverifiableSql
        ResourceDatabasePopulator populator = new ResourceDatabasePopulator(new ClassPathResource("db/seed.dat"));
        DatabasePopulatorUtils.execute(populator, source);
    }

    void added(DataSource source) {
        ResourceDatabasePopulator populator = new ResourceDatabasePopulator();

        // expect: UnverifiableSql
        populator.addScript(new ClassPathResource("db/seed.dat"));

        populator.addScript(new ClassPathResource("db/seed.sql"));
        populator.execute(source);
    }

    @Value("classpath:db/seed.sql")
    private Resource seed;

    void injected(DataSource source) {
        // expect: none
        new ResourceDatabasePopulator(false, true, "UTF-8", seed).execute(source);
    }

    void loaded(ResourceLoader loader, Connection con) {
        // expect: none
        ScriptUtils.executeSqlScript(con, new EncodedResource(loader.getResource("classpath:db/seed.sql"), "UTF-8"));
    }

    void helped(Connection con) {
        run(con, new ClassPathResource("db/seed.sql"));

        // expect: UnverifiableSql
        run(con, new ClassPathResource("db/seed.txt"));
    }

    private static void run(Connection con, Resource script) {
        ScriptUtils.executeSqlScript(con, script);
    }
}
