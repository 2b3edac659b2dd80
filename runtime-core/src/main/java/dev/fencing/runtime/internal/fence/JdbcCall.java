package dev.fencing.runtime.internal.fence;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A call that the application has made on a wrapped JDBC object, and that has yet to be passed to the driver. */
interface JdbcCall {
    @Nullable
    Object proceed() throws SQLException;
}
