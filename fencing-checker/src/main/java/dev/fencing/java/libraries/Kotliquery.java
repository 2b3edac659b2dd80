package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.Values;

/** kotliquery. A query counts as executed where it becomes an action, which the session then runs. */
final class Kotliquery {

    static final Library LIBRARY = Library.named("kotliquery")
            .types("kotliquery.PackageKt")
            .method(new Prepares(0, new Values.InOrder(1)), "queryOf")
            .method(new Operation.Returns("kotliquery.Session"), "sessionOf")
            .types("kotliquery.Query")
            .method(new Executes(Outcome.COUNT), "getAsUpdate")
            .method(new Executes(Outcome.FLAG), "getAsExecute")
            .types("kotliquery.action.ResultQueryActionBuilder")
            .method(new Executes(Outcome.ROWS), "getAsSingle", "getAsList")
            .build();

    private Kotliquery() {}
}
