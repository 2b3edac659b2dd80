package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Binds;
import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Passes;
import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.Values;

/** R2DBC, as the driver offers it and through Spring's {@code DatabaseClient}. */
final class SpringR2dbc {

    private static final String BATCH = "io.r2dbc.spi.Batch";

    static final Library LIBRARY = Library.named("R2DBC")
            .types("io.r2dbc.spi.Connection")
            .method(new Prepares(0), "createStatement")
            .method(new Returns(BATCH), "createBatch")
            .types(BATCH)
            .method(new Runs(0, new Values.None(), Outcome.LATER), "add")
            .method(new Returns(BATCH), "add")
            .types("io.r2dbc.spi.Statement")
            .method(new Binds(new Values.OneFromZero()), "bind")
            .method(new Executes(Outcome.COUNT), "execute")
            .types("org.springframework.r2dbc.core.DatabaseClient")
            .method(new Prepares(0), "sql")
            .method(new Passes("io.r2dbc.spi.Connection"), "inConnection", "inConnectionMany")
            .types("org.springframework.r2dbc.core.DatabaseClient.GenericExecuteSpec")
            .method(new Binds(new Values.OneFromZero()), "bind")
            .method(new Binds(new Values.ByName(0)), "bindValues", "bindProperties")
            .method(new Executes(Outcome.NOTHING), "then")
            .method(new Executes(Outcome.ROWS), "map", "mapValue")
            .types("org.springframework.r2dbc.core.FetchSpec", "org.springframework.r2dbc.core.UpdatedRowsFetchSpec")
            .method(new Executes(Outcome.COUNT), "rowsUpdated")
            .method(new Executes(Outcome.ROWS), "one", "first", "all")
            .build();

    private SpringR2dbc() {}
}
