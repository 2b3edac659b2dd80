import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;

/** The constants are declared in the opposite order to their use. Each statement keeps its own finding. */
class Constants {
    private JdbcTemplate jdbc;

    private static final String SECOND = "TRUNCATE inventory";

    // expect: MissingEpochPredicate
    private static final String FIRST = "UPDATE inventory SET quantity = 0; ";

    // expect: UnfencedWrite
    @FencedWrite("inventory")
    int both(@FencingEpoch long epoch) {
        return jdbc.update(FIRST + SECOND);
    }
}
