package dev.fencing.sql.mybatis;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.XmlNode.Element;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameters that a MyBatis statement computes itself, by {@code <bind>} or {@code <selectKey>}. The caller does
 * not pass their values, so they must not count as the claim's epoch.
 */
final class LocalParameters {

    private static final Pattern PARAMETER = Pattern.compile("#\\{([\\w.]++)}");

    /** Matches a {@code <bind>} value that only renames a parameter of the caller, such as {@code token.epoch()}. */
    private static final Pattern ALIAS =
            Pattern.compile("(?:_parameter\\.)?([A-Za-z_][\\w.]*?)(\\.(?:epoch|getEpoch)\\(\\))?");

    private final Map<String, String> replacements = new HashMap<>();

    void define(Element element) {
        if (element.name().equals("bind")) {
            String name = element.attribute("name").orElse("");
            Matcher alias = ALIAS.matcher(element.attribute("value").orElse("").strip());
            boolean isAlias =
                    alias.matches() && !replacements.containsKey(name) && !replacements.containsKey(alias.group(1));
            replacements.put(
                    name,
                    isAlias
                            ? "#{" + alias.group(1) + (alias.group(2) == null ? "" : ".epoch") + "}"
                            : "bind(#{" + name + "})");
        } else if (element.attribute("order").orElse("").equals("BEFORE")) {
            for (String name : element.attribute("keyProperty").orElse("").split(",", -1)) {
                replacements.put(name.strip(), "selectKey(#{" + name.strip() + "})");
            }
        }
    }

    boolean isEmpty() {
        return replacements.isEmpty();
    }

    /**
     * Rewrites each computed parameter as a function call, so that it is not accepted as an epoch: <code>#{e}</code>
     * becomes <code>bind(#{e})</code>. A parameter that only renames another is replaced by that other parameter.
     */
    SqlText resolve(SqlText text) {
        return replacements.isEmpty()
                ? text
                : text.replace(PARAMETER, use -> Optional.ofNullable(replacements.get(use.group(1))));
    }
}
