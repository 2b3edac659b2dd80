package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.store.Epochs;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A token tells databases apart by their URLs, but never shows a part of one. */
final class EpochsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://HOST/shop?user=app&password=hunter2",
                "jdbc:mysql://app:hunter2@HOST/shop",
                "jdbc:mysql://app:hunter2@first,app:hunter2@HOST/shop",
                "jdbc:mysql://app:a;hunter2@HOST/shop",
                "jdbc:mysql://address=(password=hunter2)(host=HOST)/shop",
                "jdbc:mysql://(host=HOST,password=hunter2)/shop",
                "jdbc:mysql://(password2=ä\"; @hunter2,host=HOST)/shop",
                "jdbc:h2:tcp://HOST/shop;PASSWORD=hunter2"
            })
    void theTokenOfAnotherServerIsRefusedWithoutThePassword(String url) throws SQLException {
        Epochs own = at(url.replace("HOST", "one"));
        FencingToken foreign = at(url.replace("HOST", "other")).token(JobId.of(7), 1, Optional.empty());

        assertThatThrownBy(() -> own.requireOwn(foreign))
                .hasMessage("job 7 at epoch 1 of jobs was not claimed from job table jobs (shop public),"
                        + " but through another URL or schema (shop public)");
        assertThat(own + foreign.counter().database()).doesNotContain("hunter2");
    }

    @Test
    void optionsMakeNoOtherDatabase() throws SQLException {
        assertThat(at("jdbc:postgresql://db/shop?password=old")).isEqualTo(at("jdbc:postgresql://db/shop?ssl=true"));
        try (Connection first = DriverManager.getConnection("jdbc:h2:mem:epochs;USER=app;PASSWORD=hunter2");
                Connection second = DriverManager.getConnection("jdbc:h2:mem:epochs", "app", "hunter2")) {
            assertThat(in(first)).isEqualTo(in(second));
        }
    }

    private static Epochs at(String url) throws SQLException {
        ClassLoader loader = EpochsTest.class.getClassLoader();
        Object metaData = Proxy.newProxyInstance(
                loader, new Class<?>[] {DatabaseMetaData.class}, (proxy, method, arguments) -> url);
        return in((Connection) Proxy.newProxyInstance(
                loader, new Class<?>[] {Connection.class}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "getMetaData" -> metaData;
                    case "getCatalog" -> "shop";
                    default -> "public";
                }));
    }

    private static Epochs in(Connection connection) throws SQLException {
        return Epochs.in(connection, JobTable.of("jobs").schema());
    }
}
