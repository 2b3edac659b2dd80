package dev.fencing.sql.mybatis;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Collects the dynamic tags, such as {@code <if test="…">}, of a statement and of the fragments that it includes. They
 * become part of the hash by which a baseline identifies the statement's findings.
 */
final class DynamicTags {

    private static final Pattern SPACE = Pattern.compile("\\s+");

    private final List<String> tokens = new ArrayList<>();

    /** Adds a tag's name, its attributes and the SQL directly inside it. */
    void add(Element tag) {
        tokens.add(tag.name());
        new TreeMap<>(tag.attributes())
                .forEach((name, value) ->
                        tokens.add(name + "=" + SPACE.matcher(value.strip()).replaceAll(" ")));
        SqlText text = tag.text();
        tokens.add(StatementDigest.of(text, 0, text.length(), DialectNames.named("auto"))
                .hash());
    }

    StatementDigest digest() {
        return StatementDigest.of(tokens.stream());
    }
}
