package cases.computednames;

import java.util.Map;
import org.apache.commons.lang3.StringUtils;

public final class Templates {
    private Templates() {}

    public static String fill(String template, String name, String value) {
        return fill(template, Map.of(name, value));
    }

    public static String fill(String template, Map<String, String> values) {
        StringBuilder text = new StringBuilder();
        int done = 0;
        for (int open = template.indexOf("${"); open >= 0; open = template.indexOf("${", done)) {
            int close = template.indexOf('}', open);
            text.append(template, done, open).append(values.get(template.substring(open + 2, close)));
            done = close + 1;
        }
        return text.append(template, done, template.length()).toString();
    }

    public static String withoutEnd(String text, String end) {
        return StringUtils.removeEnd(StringUtils.stripEnd(text, " "), end);
    }

    public static String quote(String name) {
        return "\"" + name.replace("\"", "\"\"") + "\"";
    }
}
