package dev.fencing.javac;

import com.sun.source.tree.Tree;
import com.sun.tools.javac.code.Symbol;
import com.sun.tools.javac.code.Symbol.VarSymbol;
import com.sun.tools.javac.code.Type;
import com.sun.tools.javac.code.TypeTag;
import com.sun.tools.javac.code.Types;
import com.sun.tools.javac.tree.JCTree;
import com.sun.tools.javac.tree.TreeInfo;
import com.sun.tools.javac.util.Context;
import dev.fencing.java.syntax.tree.CompilerFacts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.Name;
import org.jspecify.annotations.Nullable;

/** What javac knows of expressions, once it has attributed them. */
final class Symbols {

    private final Types types;
    private final Map<Name, String> strings = new HashMap<>();

    /** By type, then by owner. The trees live as long as the compilation, and most of their facts are alike. */
    private final Map<@Nullable String, Map<@Nullable String, CompilerFacts>> shared = new HashMap<>();

    Symbols(Context context) {
        this.types = Types.instance(context);
    }

    CompilerFacts facts(Tree tree) {
        JCTree expression = (JCTree) tree;
        if (expression.type == null || expression.type.isErroneous()) {
            return CompilerFacts.NONE;
        }
        Symbol symbol = symbol(expression);
        String type = name(expression.type);
        String owner = symbol != null && symbol.owner instanceof Symbol.ClassSymbol declaring
                ? string(declaring.fullname)
                : null;
        if (symbol instanceof VarSymbol variable && variable.getConstValue() instanceof String text) {
            return new CompilerFacts(Optional.ofNullable(type), Optional.ofNullable(owner), Optional.of(text));
        }
        Map<@Nullable String, CompilerFacts> byOwner = shared.computeIfAbsent(type, any -> new HashMap<>());
        CompilerFacts facts = byOwner.get(owner);
        if (facts == null) {
            facts = new CompilerFacts(Optional.ofNullable(type), Optional.ofNullable(owner), Optional.empty());
            byOwner.put(owner, facts);
        }
        return facts;
    }

    /** Returns a name as a string. javac decodes it anew on every call of {@code toString}. */
    String string(Name name) {
        String known = strings.get(name);
        if (known == null) {
            known = name.toString();
            strings.put(name, known);
        }
        return known;
    }

    private static @Nullable Symbol symbol(JCTree tree) {
        if (tree instanceof JCTree.JCMethodInvocation call) {
            return TreeInfo.symbol(call.meth);
        }
        return TreeInfo.symbol(tree);
    }

    private @Nullable String name(Type type) {
        if (type.hasTag(TypeTag.METHOD) || type.hasTag(TypeTag.FORALL) || type.hasTag(TypeTag.BOT)) {
            return null;
        }
        Type erased = (type.hasTag(TypeTag.CLASS) && !type.isCompound()) || type.isPrimitiveOrVoid()
                ? type
                : types.erasure(type);
        if (erased.hasTag(TypeTag.ARRAY)) {
            return erased.toString();
        }
        return erased.tsym == null ? null : string(erased.tsym.getQualifiedName());
    }

    /** Whether what a lambda or method reference is passed to takes no result of it. */
    Optional<Boolean> givesNothing(Tree tree) {
        Type type = ((JCTree) tree).type;
        if (type == null || type.isErroneous() || !type.hasTag(TypeTag.CLASS)) {
            return Optional.empty();
        }
        try {
            Type descriptor = types.findDescriptorType(type);
            return Optional.of(descriptor.getReturnType().hasTag(TypeTag.VOID));
        } catch (Types.FunctionDescriptorLookupError e) {
            // Not a functional interface: the code does not compile, and javac says so.
            return Optional.empty();
        }
    }
}
