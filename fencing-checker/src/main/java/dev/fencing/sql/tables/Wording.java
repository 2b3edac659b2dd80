package dev.fencing.sql.tables;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.Map;
import java.util.Optional;

/**
 * How the messages and fixes about one table write its names and SQL. The rules check every statement as plain SQL, but
 * the user may have written JPQL or XML. Code that builds a message asks this class for each name and piece of SQL, so
 * a finished message never needs translating.
 *
 * @param mappedTable the table of the entity, if the statement writes an entity
 * @param attributes the entity's attributes, by the column names that the rules use for them; for example,
 *     {@code audit_writerepoch} stands for {@code audit.writerEpoch}. Also the enum constants of a status, by its
 *     column and the literal that the rules use, as in {@code status'DONE'}
 * @param host the kind of text that contains the statement
 */
public record Wording(Optional<TableName> mappedTable, Map<String, String> attributes, Host host) {

    public static final Wording PLAIN = in(Host.TEXT);

    /** The kind of text that contains a statement. */
    public enum Host {
        /** A script or a string. */
        TEXT,
        /** An XML element, in which {@code <} and {@code &} must be escaped. */
        XML,
        /** An XML element of iBATIS 2, which writes the MyBatis parameter <code>#{sku}</code> as {@code #sku#}. */
        IBATIS_XML
    }

    /** Supplies the wording for each table that a statement may write. */
    @FunctionalInterface
    public interface ByTable {

        Wording of(TableName table);
    }

    public Wording {
        attributes = Map.copyOf(attributes);
    }

    /** Returns the wording of SQL that names tables and columns, not entities. */
    public static Wording in(Host host) {
        return new Wording(Optional.empty(), Map.of(), host);
    }

    /** Returns the wording of a JPQL or HQL query on an entity of {@code table}. */
    public static Wording ofEntity(TableName table, Map<String, String> attributes) {
        return new Wording(Optional.of(table), attributes, Host.TEXT);
    }

    /** Returns this wording for every table. */
    public ByTable forAllTables() {
        return table -> this;
    }

    /** Returns the name by which a sentence refers to the written table. For an entity, that is its table's name. */
    public String table(TableName written) {
        return mappedTable.orElse(written).toString();
    }

    /** Returns the column's name or, for an entity, the name of its attribute. */
    public String column(String column) {
        return attributes.getOrDefault(column, column);
    }

    /** Returns the mapper parameter with this name: <code>#{epoch}</code> or {@code #epoch#}. */
    public String mapperParameter(String name) {
        return host == Host.IBATIS_XML ? "#" + name + "#" : "#{" + name + "}";
    }

    /** Returns SQL in the form in which it can be pasted into the user's file. */
    public String escaped(String sql) {
        return host == Host.TEXT ? sql : sql.replace("&", "&amp;").replace("<", "&lt;");
    }

    /** Returns a part of the statement in the user's notation, with its comments and white space. */
    public String quote(Tokens tokens) {
        return quote(tokens, tokens.start(), tokens.end());
    }

    /** Returns the text between two offsets in the user's notation. {@code tokens} are the tokens in that range. */
    public String quote(Tokens tokens, int from, int to) {
        if (tokens.text().hasFilledPart(from, to)) {
            return tokens.text().shown(from, to);
        }
        StringBuilder quoted = new StringBuilder();
        int at = from;
        for (Token token : tokens.list()) {
            if (at <= token.start() && token.end() <= to) {
                quoted.append(tokens.text().text().substring(at, token.start())).append(quote(tokens, token));
                at = token.end();
            }
        }
        return quoted.append(tokens.text().text().substring(at, to)).toString();
    }

    /**
     * Returns one of the tokens in the user's notation. A string literal is changed only if it stands for an enum
     * constant.
     */
    public String quote(Tokens tokens, Token token) {
        String written = tokens.text().shown(token.start(), token.end());
        if (token.kind() == TokenKind.PARAMETER && written.startsWith("#{") && written.endsWith("}")) {
            return mapperParameter(written.substring(2, written.length() - 1));
        }
        if (token.kind() == TokenKind.STRING && mappedTable.isPresent()) {
            return attributes.getOrDefault(columnBefore(tokens, token) + written, written);
        }
        return token.kind() == TokenKind.WORD ? column(written) : written;
    }

    /** Returns the name that a literal is compared with or assigned to. */
    private static String columnBefore(Tokens tokens, Token literal) {
        int at = tokens.list().indexOf(literal);
        while (at > 0
                && (tokens.get(at).kind() == TokenKind.STRING
                        || tokens.isAny(at, "=", "<>", "!=", "(", ",", "IN", "NOT"))) {
            at--;
        }
        return at < 0 ? "" : tokens.get(at).lowerCase();
    }
}
