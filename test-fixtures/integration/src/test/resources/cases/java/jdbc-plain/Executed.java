package cases.jdbcplain;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/** What is run counts, whatever it is called and whatever stands beside it. */
class Executed {

    private static final String[] ACTIONS = {"count the shelves", "read inventory", "delete from inventory"};

    private final Connection connection;

    Executed(Connection connection) {
        this.connection = connection;
    }

    void named(boolean all) throws SQLException {
        // expect: UnfencedWrite
        String label = "delete from inventory";

        // expect: UnfencedWrite
        Map<String, String> titles = Map.of("clear", "truncate inventory");

        // expect: UnfencedWrite
        List<String> messages = List.of("delete from inventory");

        try (Statement statement = connection.createStatement()) {
            statement.execute(label);
            statement.execute(titles.get("clear"));
            for (String message : messages) {
                statement.execute(message);
            }

            // expect: UnfencedWrite
            statement.execute("Delete from inventory");

            // expect: UnfencedWrite
            statement.execute(all ? "delete from inventory" : "count the shelves");
        }
    }

    void kept(Menus.Entry entry, Menus menus) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            // expect: UnfencedWrite
            statement.execute(ACTIONS[2]);

            // expect: UnfencedWrite
            statement.execute(Menus.Entry.CLEAR.words);

            // expect: UnfencedWrite
            statement.execute(entry.words);

            // expect: UnfencedWrite
            statement.execute(Menus.HELP_TEXTS.get(1));

            // expect: UnfencedWrite
            statement.execute(menus.title());

            // Judged where it is written.
            statement.execute(Menus.Task.CLEAR.work);
        }
    }

    void sent() throws SQLException {
        // expect: UnfencedWrite
        send("delete from inventory");

        // expect: UnfencedWrite
        post("delete from inventory");
    }

    private void send(String message) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(message);
        }
    }

    void post(String message) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            // expect: UnverifiableSql
            statement.execute(message);
        }
    }
}
