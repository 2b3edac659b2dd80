package dev.fencing.java.flow.models.mybatis;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Notation;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.mybatis.MapperSql;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sqlrules.result.ResultMerger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Expands a MyBatis {@code <script>} into its variants. */
public final class MapperScripts {

    private MapperScripts() {}

    /** Returns the variants of a script, or the string itself if it is none; nothing if the script is malformed. */
    public static Optional<List<Alternative>> of(Alternative text, Language language) {
        boolean takesScripts = language == Language.MAPPER || language == Language.UNKNOWN;
        if (takesScripts && MapperSql.isScript(text.atUse())) {
            return script(text).or(() -> language == Language.MAPPER ? Optional.empty() : Optional.of(List.of(text)));
        }
        return Optional.of(List.of(language == Language.MAPPER ? plain(text) : text));
    }

    /** Returns the notation of a string that may be a script. */
    public static Notation notation(Alternative text, Language language) {
        if (MapperSql.isScript(text.atUse())) {
            return Notation.DYNAMIC_MAPPER;
        }
        return language == Language.MAPPER ? Notation.MAPPER : Notation.SQL;
    }

    /** Returns the wording for a Java string in this notation. A {@code <script>} is XML, so its fixes are escaped. */
    public static Wording.ByTable wordings(Notation notation) {
        return (notation == Notation.DYNAMIC_MAPPER ? Wording.in(Wording.Host.XML) : Wording.PLAIN).forAllTables();
    }

    private static Optional<List<Alternative>> script(Alternative text) {
        Optional<List<SqlText>> atUse = MapperSql.ofScript(text.atUse());
        Optional<List<SqlText>> atHome = MapperSql.ofScript(text.atHome());
        if (atUse.isEmpty() || atHome.isEmpty()) {
            return Optional.empty();
        }
        List<Alternative> variants = new ArrayList<>();
        for (int i = 0; i < atUse.get().size(); i++) {
            variants.add(new Alternative(atUse.get().get(i), atHome.get().get(i), text.constants(), text.parameters()));
        }
        return Optional.of(variants);
    }

    private static Alternative plain(Alternative text) {
        return new Alternative(
                MapperSql.plain(text.atUse()), MapperSql.plain(text.atHome()), text.constants(), text.parameters());
    }

    /** Merges the findings of the variants. */
    public static CheckResult merged(Alternative text, List<CheckResult> variants) {
        return MapperSql.isScript(text.atUse())
                ? ResultMerger.merged(variants, Notation.DYNAMIC_MAPPER)
                : variants.get(0);
    }
}
