package dev.fencing.java.flow.state;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The method, initializer or field that is being evaluated.
 *
 * @param in the innermost named class
 * @param claims whether it may contain claim statements
 * @param epochs the parameters that carry the claim's epoch
 * @param given the parameters whose SQL is checked at the call sites
 * @param helper whether it is private and has the permissions of its callers
 */
public record EnclosingMember(
        ProgramIndex.Known in,
        Optional<Method> method,
        Permission permission,
        boolean claims,
        Set<Integer> epochs,
        Set<Integer> given,
        boolean helper,
        List<AllowanceAnnotation> allowances) {

    public EnclosingMember {
        epochs = Set.copyOf(epochs);
        given = Set.copyOf(given);
        allowances = List.copyOf(allowances);
    }

    /** Returns a member that is evaluated only for its values, and checked elsewhere. */
    public static EnclosingMember unchecked(ProgramIndex.Known in, Optional<Method> method, Set<Integer> epochs) {
        return new EnclosingMember(in, method, new Permission.None(), false, epochs, Set.of(), false, List.of());
    }

    public String className() {
        return in.type().qualifiedName();
    }

    /** Whether this is a method that passes a test. */
    public boolean isMethod(Predicate<Method> wanted) {
        return method.filter(wanted).isPresent();
    }

    public boolean isFencedWrite() {
        return permission instanceof Permission.FencedWrite;
    }

    public Optional<Member> member() {
        return method.map(each -> new Member(in, each));
    }
}
