package dev.fencing.rule.context;

import dev.fencing.proof.fence.Verdict.TokenUse;
import dev.fencing.rule.Bindings;
import dev.fencing.rule.WriteContext;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.lex.Lexer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is bound to the parameters that stand for an epoch. */
public final class EpochBindings {

    private final Bindings bindings;
    private final Optional<SqlSource> text;

    /** The number of parameters before each one, by position. Computed on first use, since it lexes the whole text. */
    private @Nullable Map<Integer, Integer> ordinals;

    private EpochBindings(Bindings bindings, Optional<SqlSource> text) {
        this.bindings = bindings;
        this.text = text;
    }

    /** Nothing is known of them. */
    public static EpochBindings unknown() {
        return new EpochBindings(Bindings.unknown(), Optional.empty());
    }

    public static EpochBindings of(SqlSource source, Bindings bindings) {
        return new EpochBindings(bindings, Optional.of(source));
    }

    /** What is bound to one of them that is not the claim's token, as the user wrote it. */
    public Optional<String> other(List<TokenUse> uses) {
        for (TokenUse use : uses) {
            if (source(use) instanceof Bindings.Source.Other other) {
                return Optional.of(other.what());
            }
        }
        return Optional.empty();
    }

    /** Whether the claim's token is known to be both compared and stored, under whatever names. */
    public boolean storesClaim(List<TokenUse> uses) {
        boolean stored = false;
        for (TokenUse use : uses) {
            if (!(source(use) instanceof Bindings.Source.Claim)) {
                return false;
            }
            stored |= use.role() == TokenUse.Role.STORED;
        }
        return stored;
    }

    public Optional<BoundValue> value(Token parameter, WriteContext context) {
        return Optional.ofNullable(ordinals().get(parameter.start()))
                .flatMap(ordinal -> context.values().boundTo(parameter.value(), ordinal));
    }

    private Bindings.Source source(TokenUse use) {
        Integer ordinal = ordinals().get(use.token().start());
        return ordinal == null
                ? new Bindings.Source.Unknown()
                : bindings.boundTo(use.token().value(), ordinal);
    }

    private Map<Integer, Integer> ordinals() {
        if (ordinals == null) {
            Map<Integer, Integer> found = new HashMap<>();
            text.ifPresent(source -> Lexer.forEach(
                    source.text(), source.dialect(), TokenKind.PARAMETER, start -> found.put(start, found.size())));
            ordinals = found;
        }
        return ordinals;
    }
}
