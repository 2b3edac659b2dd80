package dev.fencing.write.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;

/** The parts of a condition that all hold of each of its rows: those between its outermost ANDs. */
final class Conjuncts {

    private Conjuncts() {}

    /** The parts; the whole condition if an OR, or what may be one, stands beside them. */
    static List<Tokens> of(Tokens condition) {
        List<Tokens> parts = new ArrayList<>();
        OpenCases cases = new OpenCases();
        int depth = 0;
        boolean between = false;
        int start = 0;
        for (int i = 0; i < condition.size(); i++) {
            Token token = condition.get(i);
            boolean ofCase = cases.take(token);
            depth += token.is("(") ? 1 : 0;
            depth -= token.is(")") ? 1 : 0;
            if (ofCase || depth > 0) {
                continue;
            }
            if (token.is("OR") || token.is("XOR") || token.is("||") || token.is("&&")) {
                return List.of(condition);
            }
            if (token.is("BETWEEN")) {
                between = true;
            } else if (token.is("AND")) {
                if (!between) {
                    parts.add(condition.part(start, i));
                    start = i + 1;
                }
                between = false;
            }
        }
        parts.add(condition.part(start, condition.size()));
        return parts;
    }
}
