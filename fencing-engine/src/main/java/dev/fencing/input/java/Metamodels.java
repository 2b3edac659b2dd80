package dev.fencing.input.java;

import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.syntax.tree.WrittenType;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises Querydsl's Q classes and JPA's static metamodel, which only name attributes, and so can neither write nor
 * declare a table. A marker does not prove that: Hibernate also puts query methods into its metamodel.
 */
public final class Metamodels {

    private static final Pattern MARKER = Pattern.compile("com\\.querydsl\\.|StaticMetamodel");
    private static final Pattern ANNOTATION = named("Generated|StaticMetamodel|SuppressWarnings");
    private static final Pattern SUPERCLASS = named("EntityPathBase|BeanPath|ConstructorExpression|\\w+_");
    private static final Pattern CONSTRUCTED = named("Q[A-Z]\\w*|PathInits");
    private static final Pattern CALLED = Pattern.compile("this|super|forVariable|forProperty|PathInits\\.getFor"
            + "|path\\.(getType|getMetadata)|inits\\.(get|isInitialized)|(this\\.)?create(Array|Boolean|Collection"
            + "|Comparable|Date|DateTime|Enum|List|Map|Number|Set|Simple|String|Time)");

    /** Any other string may be SQL that other code runs. */
    private static final Pattern NAME = Pattern.compile("[\\p{javaJavaIdentifierPart}.*]*");

    private Metamodels() {}

    /** Whether each of these generated files has nothing but metamodels. */
    public static boolean areAll(List<JavaFile> files) {
        return files.stream().allMatch(file -> MARKER.matcher(file.text()).find())
                && new SourceParser(OptionalInt.empty())
                        .parseAll(files).stream().allMatch(Metamodels::isMetamodel);
    }

    private static boolean isMetamodel(SourceParser.Parsed parsed) {
        return parsed instanceof SourceParser.Parsed.Read read
                && read.file().packageAnnotations().isEmpty()
                && read.file().types().stream().allMatch(Metamodels::isMetamodel);
    }

    private static boolean isMetamodel(TypeDeclaration type) {
        return type.kind() == TypeDeclaration.Kind.CLASS
                && type.supertypes().stream().map(WrittenType::name).allMatch(SUPERCLASS.asMatchPredicate())
                && type.methods().stream().allMatch(method -> method.name().equals("<init>"))
                && hasOnlyMarkers(type)
                && Stream.of(type.fields(), type.methods(), type.initializers())
                        .flatMap(List::stream)
                        .flatMap(member -> Trees.find(member, Expression.class))
                        .allMatch(Metamodels::buildsPath)
                && type.types().stream().allMatch(Metamodels::isMetamodel);
    }

    /** Any other annotation may declare a table, a query or an entry point. */
    private static boolean hasOnlyMarkers(TypeDeclaration type) {
        return type.fields().stream().allMatch(field -> field.annotations().isEmpty())
                && type.methods().stream()
                        .allMatch(method -> method.annotations().isEmpty())
                && type.annotations().stream().map(Annotation::type).allMatch(ANNOTATION.asMatchPredicate());
    }

    private static boolean buildsPath(Expression expression) {
        if (expression instanceof Expression.Call call) {
            String receiver =
                    call.receiver().map(each -> Trees.nameOf(each) + ".").orElse("");
            return CALLED.matcher(receiver + call.name()).matches();
        } else if (expression instanceof Expression.New made) {
            return CONSTRUCTED.matcher(made.type()).matches() && made.body().isEmpty();
        } else if (expression instanceof Expression.Text text) {
            return NAME.matcher(text.text().text()).matches();
        }
        // A change to another object's field may be a write by dirty checking.
        return Trees.changedBy(expression).stream().allMatch(Metamodels::isOwnField)
                && !Trees.isFunction(expression)
                && !(expression instanceof Expression.TooDeep);
    }

    private static boolean isOwnField(Expression target) {
        return target instanceof Expression.Select field && Trees.isThis(field.target());
    }

    private static Pattern named(String simpleNames) {
        return Pattern.compile("(.*\\.)?(" + simpleNames + ")");
    }
}
