package dev.fencing.input.orm;

import dev.fencing.finding.Notation;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.xml.XmlComments;
import dev.fencing.sql.xml.XmlNode;
import dev.fencing.sql.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the SQL in JPA's {@code orm.xml} and Hibernate's {@code *.hbm.xml}: named queries, custom SQL such as
 * {@code <sql-update>}, and {@code <database-object>} DDL. Unlike MyBatis statements, these are not tied to a Java
 * method.
 */
public final class MappingFiles {

    private static final String NATIVE = "named-native-query";
    private static final String QUERY = "query";
    private static final Pattern WRITE =
            Pattern.compile("\\s*+(?:" + Verbs.ROW_EVENTS.alternatives() + ")\\s", Pattern.CASE_INSENSITIVE);
    private static final Set<String> CUSTOM_SQL_ELEMENTS =
            Set.of("sql-insert", "sql-update", "sql-delete", "sql-delete-all");

    private final TextFile file;
    private final DialectChoice dialects;
    private final List<MapperStatement> statements = new ArrayList<>();

    private MappingFiles(TextFile file, DialectChoice dialects) {
        this.file = file;
        this.dialects = dialects;
    }

    /** Returns the native SQL statements of a JPA or Hibernate mapping file, in file order. */
    public static List<MapperStatement> statements(TextFile file, Element root, DialectChoice dialects) {
        MappingFiles reader = new MappingFiles(file, dialects);
        reader.addStatementsIn(root);
        return reader.statements;
    }

    /** Returns the JPQL and HQL queries of a mapping file that update, delete or insert, in file order. */
    public static List<SqlSource> entityWrites(TextFile file, Element root, DialectChoice dialects) {
        return root.elements().stream()
                .filter(child -> !child.name().equals(NATIVE))
                .flatMap(child -> child.name().equals(QUERY) && isWrite(child)
                        ? Stream.of(new SqlSource(file.path(), child.text(), dialects.of(file.path(), child.text())))
                        : entityWrites(file, child, dialects).stream())
                .toList();
    }

    private static boolean isWrite(Element query) {
        return WRITE.matcher(query.text().text()).lookingAt();
    }

    /** Adds the SQL statements below an element. The recursion is bounded by the XML parser's depth limit. */
    private void addStatementsIn(Element element) {
        List<XmlNode> children = element.children();
        SqlText ofFile = XmlComments.ofFile(children);
        for (int i = 0; i < children.size(); i++) {
            if (children.get(i) instanceof Element child) {
                SqlText comments = SqlText.concat(ofFile, XmlComments.before(children, i));
                query(child).ifPresentOrElse(sql -> add(sql, comments), () -> addStatementsIn(child));
            }
        }
    }

    private static Optional<Element> query(Element element) {
        return switch (element.name()) {
            case NATIVE -> element.child(QUERY);
            case "database-object" -> element.child("create");
            case "sql-query" -> Optional.of(element);
            default -> CUSTOM_SQL_ELEMENTS.contains(element.name()) ? Optional.of(element) : Optional.empty();
        };
    }

    /**
     * Adds the SQL statement in the text of an element such as {@code <sql-query>}. Child elements such as
     * {@code <return alias="s"/>} are skipped, because they only describe the query's result.
     */
    private void add(Element sql, SqlText comments) {
        SqlText.Builder text = SqlText.builder().append(comments);
        for (XmlNode child : sql.children()) {
            if (child instanceof XmlNode.Text part) {
                text.append(part.text());
            } else if (child instanceof XmlNode.Comment comment) {
                text.append(XmlComments.sql(comment));
            }
        }
        SqlText whole = text.build();
        SqlSource source = new SqlSource(file.path(), whole, dialects.of(file.path(), whole));
        statements.add(new MapperStatement(
                file.path(),
                "",
                List.of(source),
                Notation.SQL,
                CUSTOM_SQL_ELEMENTS.contains(sql.name()),
                Optional.empty(),
                Optional.empty(),
                false,
                false));
    }
}
