package dev.fencing.rule.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.ObjectName;
import dev.fencing.sql.syntax.TokenCursor;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The target of an UPDATE statement, and the role of each of its bind parameters in order. */
public record UpdateParameters(TableName table, List<Parameter> parameters) {

    /** What an UPDATE does with a parameter. */
    public enum Role {
        /** It is part of a new value. */
        STORED,

        /** It is the expected old value of an assigned column, as in a compare-and-set. */
        COMPARED,

        /** It selects the rows. */
        KEY
    }

    /** A bind parameter. The name of {@code ?} is empty. */
    public record Parameter(String name, Role role) {}

    public UpdateParameters {
        parameters = List.copyOf(parameters);
    }

    /** Returns nothing unless the text starts with UPDATE and a table name. */
    public static Optional<UpdateParameters> of(ParsedSql sql) {
        Tokens tokens = sql.tokens();
        return tokens.is(0, "UPDATE") && tokens.size() > 1
                ? ObjectName.at(TokenCursor.of(tokens), 1)
                        .flatMap(name -> TableName.parse(name.tokens().asWritten()))
                        .map(table -> new UpdateParameters(table, parameters(tokens)))
                : Optional.empty();
    }

    private static List<Parameter> parameters(Tokens tokens) {
        List<Parameter> parameters = new ArrayList<>();
        Set<String> assigned = new HashSet<>();
        boolean inCondition = false;
        for (int i = 2; i < tokens.size(); i++) {
            inCondition |= tokens.is(i, "WHERE");
            String column = tokens.is(i - 1, "=") ? tokens.get(i - 2).value().toLowerCase(Locale.ROOT) : "";
            if (!inCondition && !column.isEmpty()) {
                assigned.add(column);
            }
            if (tokens.get(i).kind() == TokenKind.PARAMETER) {
                Role inWhere = assigned.contains(column) ? Role.COMPARED : Role.KEY;
                parameters.add(new Parameter(tokens.get(i).value(), inCondition ? inWhere : Role.STORED));
            }
        }
        return parameters;
    }
}
