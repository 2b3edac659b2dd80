import java.sql.SQLException;
import java.sql.Statement;

/** The benchmark fails unless the checks report this write. */
class PlantedWrite {

    void clear(Statement sql) throws SQLException {
        sql.execute("DELETE FROM ACT_RU_JOB");
    }
}
