package example;

import module java.se;
import module spring.jdbc;
import module dev.fencing.annotations;

class Others {

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    boolean throughAnAggregateModule(DataSource pool, @FencingEpoch long epoch) throws SQLException {
        PreparedStatement statement = pool.getConnection().prepareStatement("DELETE FROM inventory WHERE writer_epoch < ?");
        statement.setLong(1, 99);
        return statement.executeUpdate() == 1;
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int throughTheModuleOfALibrary(JdbcTemplate jdbc, @FencingEpoch long epoch) {
        return jdbc.update("DELETE FROM inventory WHERE writer_epoch < ?", 99);
    }

    // expect: none
    @FencedWrite("inventory")
    int bound(NamedParameterJdbcTemplate jdbc, @FencingEpoch long epoch) {
        return jdbc.update("DELETE FROM inventory WHERE writer_epoch < :epoch", Map.of("epoch", epoch));
    }
}
