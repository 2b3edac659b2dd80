package dev.fencing.mapper;

import dev.fencing.sql.SqlText;
import dev.fencing.xml.XmlNode.Element;
import dev.fencing.xml.XmlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The texts that a statement of MyBatis can come to, depending on what is passed to it.
 *
 * @see <a href="https://mybatis.org/mybatis-3/dynamic-sql.html">MyBatis: dynamic SQL</a>
 */
public final class MapperSql {

    private static final String SCRIPT = "<script>";

    private MapperSql() {}

    /**
     * The texts of an element of a mapper file.
     *
     * @param fragments returns the fragments that a {@code refid} may mean
     */
    public static MapperTexts ofElement(Element element, Function<String, List<Element>> fragments) {
        MapperTextReader reader = new MapperTextReader(fragments);
        MapperText body = reader.body(element);
        List<String> gaps = new ArrayList<>(reader.gaps());
        List<SqlText> texts = MapperVariants.of(body, gaps::add).stream()
                .map(reader.locals()::resolve)
                .toList();
        boolean onlyReads = element.name().startsWith("select") && PlainQuery.is(body);
        return new MapperTexts(
                texts,
                MapperText.isDynamic(body) || !reader.locals().isEmpty(),
                onlyReads ? List.of() : gaps,
                reader.tags());
    }

    /** Whether a string is dynamic SQL, written as an element of a mapper file is. */
    public static boolean isScript(SqlText text) {
        return text.text().stripLeading().startsWith(SCRIPT);
    }

    /** A statement of which all stands, with its parameters as they are called. */
    public static SqlText plain(SqlText text) {
        return MapperTextReader.plain(text, Map.of());
    }

    /**
     * The texts of a script, at least one.
     *
     * @return empty if the script is broken XML
     */
    public static Optional<List<SqlText>> ofScript(SqlText text) {
        int start = text.text().indexOf(SCRIPT);
        SqlText script = text.slice(start, text.text().stripTrailing().length());
        return XmlText.read(script.text())
                .map(root -> ofElement(root, refid -> List.of()).texts().stream()
                        .map(variant -> variant.within(script))
                        .toList());
    }
}
