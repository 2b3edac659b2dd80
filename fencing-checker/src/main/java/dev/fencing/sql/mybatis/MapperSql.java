package dev.fencing.sql.mybatis;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.SyntaxException;
import dev.fencing.sql.xml.XmlFile;
import dev.fencing.sql.xml.XmlNode;
import dev.fencing.sql.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Expands a MyBatis statement into the SQL strings that it can produce, depending on its arguments.
 *
 * @see <a href="https://mybatis.org/mybatis-3/dynamic-sql.html">MyBatis: dynamic SQL</a>
 */
public final class MapperSql {

    private static final String SCRIPT = "<script>";

    private MapperSql() {}

    /**
     * Expands a statement element of a mapper file.
     *
     * @param fragments returns the fragments that a {@code refid} may refer to
     */
    public static MapperTexts ofElement(Element element, Function<String, List<Element>> fragments) {
        MapperTreeReader reader = new MapperTreeReader(fragments);
        MapperTree body = reader.body(element);
        List<String> gaps = new ArrayList<>(reader.gaps());
        List<SqlText> texts = MapperVariants.of(body, gaps::add).stream()
                .map(reader.locals()::resolve)
                .toList();
        boolean onlyReads = element.name().startsWith("select") && PlainQuery.is(body);
        return new MapperTexts(
                texts,
                MapperTree.isDynamic(body) || !reader.locals().isEmpty(),
                onlyReads ? List.of() : gaps,
                reader.tags());
    }

    /** Returns whether a string is a {@code <script>}, which uses the same dynamic tags as a mapper file. */
    public static boolean isScript(SqlText text) {
        return text.text().stripLeading().startsWith(SCRIPT);
    }

    /** Removes options such as {@code jdbcType=BIGINT} from the parameters of a statement that has no dynamic tags. */
    public static SqlText plain(SqlText text) {
        return MapperTreeReader.plain(text, Map.of());
    }

    /**
     * Expands a {@code <script>} into at least one SQL string.
     *
     * @return empty if the script is malformed XML
     */
    public static Optional<List<SqlText>> ofScript(SqlText text) {
        int start = text.text().indexOf(SCRIPT);
        SqlText script = text.slice(start, text.text().stripTrailing().length());
        try {
            XmlNode.Element root = XmlFile.read(SqlText.of(script.text()));
            return Optional.of(ofElement(root, refid -> List.of()).texts().stream()
                    .map(variant -> variant.within(script))
                    .toList());
        } catch (SyntaxException malformed) {
            return Optional.empty();
        }
    }
}
