package dev.fencing.input.mybatis;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.PrefixedPattern;
import dev.fencing.sqlrules.check.UnreadPart;
import dev.fencing.sqlrules.message.SwitchedOff;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises the templates from which a code generator writes mapper files. MyBatis never loads them, and the mappers
 * that are generated from them are checked like any other.
 */
public final class MapperTemplates {

    private static final PrefixedPattern NAMESPACE =
            new PrefixedPattern("<(?:mapper|sqlMap)\\s++namespace\\s*+=\\s*+\"([^\"]{1,500}+)\"", "<mapper", "<sqlMap");

    /** The expressions of FreeMarker, Velocity, Beetl, Enjoy, Mustache and JSP. */
    private static final Pattern EXPRESSION =
            Pattern.compile("\\$!?\\{[^}]*+}|\\$!?\\w++|#\\([^)]*+\\)|\\{\\{[^}]*+}}|<%[^%]*+%>");

    private MapperTemplates() {}

    /**
     * Whether the name of the mapper's interface is computed. In a real mapper, a property may supply the package, but
     * the interface is a class of the sources.
     */
    public static boolean isOne(TextFile file) {
        Matcher namespace = NAMESPACE.find(file.text(), 0).orElse(null);
        if (namespace == null) {
            return false;
        }
        String name = EXPRESSION.matcher(namespace.group(1)).replaceAll("*");
        return name.indexOf('*', name.lastIndexOf('.') + 1) >= 0;
    }

    /** Records a template, so that it is reported only if it writes a protected table. */
    public static void record(TextFile file, InputLedger ledger) {
        ledger.unread(Region.of(file)
                .unread(
                        UnreadPart.Kind.INERT,
                        "This template of a mapper file is not analysed.",
                        SwitchedOff.after(
                                "Check the generated mapper instead, and add a comment at the top of the template:"
                                        + " fencing:allow-file <table> because <reason>")));
    }
}
