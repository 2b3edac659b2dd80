package example.depot;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencedTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

class Connections {
    Connection pooled;

    // expect: none
    @FencedWrite("crate")
    void inASwitch(FencedTransaction one, FencedTransaction other, int region) throws SQLException {
        Connection connection = switch (region) {
            case 1 -> one.connection();
            default -> other.connection();
        };
        connection.prepareStatement("UPDATE crate SET open = false").executeUpdate();
    }

    // expect: UnfencedWrite
    @FencedWrite("crate")
    void pooledInOneCase(FencedTransaction one, FencedTransaction other, int region) throws SQLException {
        Connection connection = switch (region) {
            case 1 -> one.connection();
            default -> pooled;
        };
        connection.prepareStatement("UPDATE crate SET open = false").executeUpdate();
    }

    // expect: none
    @FencedWrite("crate")
    void inALoop(FencedTransaction one, FencedTransaction other, int region) throws SQLException {
        for (Connection connection : List.of(one.connection(), other.connection())) {
            connection.prepareStatement("UPDATE crate SET open = false").executeUpdate();
        }
    }

    // expect: UnfencedWrite
    @FencedWrite("crate")
    void pooledInALoop(FencedTransaction one, FencedTransaction other, int region) throws SQLException {
        for (Connection connection : List.of(one.connection(), pooled)) {
            connection.prepareStatement("UPDATE crate SET open = false").executeUpdate();
        }
    }

    // expect: UnfencedWrite
    @FencedWrite("crate")
    void inAChangedArray(FencedTransaction one, FencedTransaction other, int region) throws SQLException {
        Connection[] all = {one.connection(), other.connection()};
        all[0] = pooled;
        all[region].prepareStatement("UPDATE crate SET open = false").executeUpdate();
    }

    // expect: none
    @FencedWrite("crate")
    void checked(FencedTransaction one, FencedTransaction other, int region) throws SQLException {
        Objects.requireNonNull(one.connection()).prepareStatement("UPDATE crate SET open = false").executeUpdate();
    }

    // expect: UnfencedWrite
    @FencedWrite("crate")
    void pooledAsAFallback(FencedTransaction one, FencedTransaction other, int region) throws SQLException {
        Objects.requireNonNullElse(one.connection(), pooled).prepareStatement("UPDATE crate SET open = false").executeUpdate();
    }
}
