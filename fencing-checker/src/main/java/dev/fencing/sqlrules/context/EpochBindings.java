package dev.fencing.sqlrules.context;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.WriteContext;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.proof.EpochUse;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up the values that are bound to the epoch parameters of a statement. */
public final class EpochBindings {

    private final Bindings bindings;
    private final Optional<ParsedSql> sql;
    private final boolean ofMapper;

    /**
     * Maps the character offset of each bind parameter to its zero-based position among the parameters. Computed on
     * first use.
     */
    private @Nullable Map<Integer, Integer> ordinals;

    private EpochBindings(Bindings bindings, Optional<ParsedSql> sql, boolean ofMapper) {
        this.ofMapper = ofMapper;
        this.bindings = bindings;
        this.sql = sql;
    }

    /** Returns bindings in which every value is unknown. */
    public static EpochBindings unknown() {
        return new EpochBindings(Bindings.unknown(), Optional.empty(), false);
    }

    public static EpochBindings of(ParsedSql sql, Bindings bindings) {
        return new EpochBindings(bindings, Optional.of(sql), false);
    }

    /** Returns the bindings of a statement. MyBatis binds only its own notation, and sends {@code :epoch} as it is. */
    public static EpochBindings of(ParsedSql sql, SqlOrigin origin) {
        boolean ofMapper = switch (origin.notation()) {
            case MAPPER, DYNAMIC_MAPPER, SQL_MAP -> true;
            case SQL, ENTITIES -> false;
        };
        if (origin instanceof SqlOrigin.Code code) {
            return new EpochBindings(code.java().bindings(), Optional.of(sql), ofMapper);
        }
        return ofMapper ? new EpochBindings(Bindings.unknown(), Optional.of(sql), true) : unknown();
    }

    /**
     * If one of these epoch parameters is bound to a value that is known not to be the claim's epoch, returns the first
     * such value.
     */
    public Optional<Provenance.Other> other(List<EpochUse> uses) {
        for (EpochUse use : uses) {
            if (source(use) instanceof Provenance.Other other) {
                return Optional.of(other);
            }
        }
        return Optional.empty();
    }

    /**
     * Whether all these parameters are bound to the claim's epoch, and the statement stores at least one of them in the
     * epoch column. The parameters may have different names.
     */
    public boolean storesClaim(List<EpochUse> uses) {
        boolean stored = false;
        for (EpochUse use : uses) {
            if (!(source(use) instanceof Provenance.Claim)) {
                return false;
            }
            stored |= use.role() == EpochUse.Role.STORED;
        }
        return stored;
    }

    /** Returns these bindings for a comparison with a claim table, which may be one of its ticket. */
    public EpochBindings withTickets() {
        Bindings withTickets = (name, ordinal) -> {
            Provenance source = bindings.boundTo(name, ordinal);
            return source.equals(Provenance.Other.TICKET) ? new Provenance.Claim() : source;
        };
        return new EpochBindings(withTickets, sql, ofMapper);
    }

    /**
     * Whether a parameter is bound to the epoch that an object or a claim holds, whoever made that. A mapper's row
     * class holds it in the property that maps to the column.
     */
    public boolean isEpochOfObject(Token parameter, String column) {
        Provenance source = source(new EpochUse(parameter, EpochUse.Role.STORED));
        return source instanceof Provenance.Claim
                || source.isForeign()
                || (ofMapper
                        && source instanceof Provenance.Other other
                        && other.code()
                                .replace("_", "")
                                .toLowerCase(Locale.ROOT)
                                .endsWith("." + column.replace("_", "")));
    }

    public Optional<BoundValue> value(Token parameter, WriteContext context) {
        return Optional.ofNullable(ordinals().get(parameter.start()))
                .flatMap(ordinal -> context.values().boundTo(parameter.value(), ordinal));
    }

    private Provenance source(EpochUse use) {
        Integer ordinal = ordinals().get(use.token().start());
        if (ordinal != null
                && ofMapper
                && sql.orElseThrow().text().text().charAt(use.token().start()) == ':') {
            return new Provenance.Other(":" + use.token().value());
        }
        return ordinal == null
                ? new Provenance.Unknown()
                : bindings.boundTo(use.token().value(), ordinal);
    }

    private Map<Integer, Integer> ordinals() {
        if (ordinals == null) {
            ordinals = new HashMap<>();
            for (Token token : sql.map(parsed -> parsed.tokens().list()).orElse(List.of())) {
                if (token.kind() == TokenKind.PARAMETER) {
                    ordinals.put(token.start(), ordinals.size());
                }
            }
        }
        return ordinals;
    }
}
