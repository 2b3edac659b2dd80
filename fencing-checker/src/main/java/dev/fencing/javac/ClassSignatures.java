package dev.fencing.javac;

import com.google.errorprone.util.ASTHelpers;
import com.sun.tools.javac.code.Attribute;
import com.sun.tools.javac.code.BoundKind;
import com.sun.tools.javac.code.Symbol;
import com.sun.tools.javac.code.Symbol.ClassSymbol;
import com.sun.tools.javac.code.Symbol.MethodSymbol;
import com.sun.tools.javac.code.Symbol.VarSymbol;
import com.sun.tools.javac.code.Type;
import com.sun.tools.javac.code.TypeTag;
import com.sun.tools.javac.util.Pair;
import dev.fencing.code.library.EntityMapping;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.tree.TypeParameter;
import dev.fencing.code.tree.WrittenType;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.Modifier;

/** Converts compiled classes to declarations with qualified names and without method bodies. */
final class ClassSignatures {

    private static final Span NOWHERE = new Span(0, 0);

    private ClassSignatures() {}

    /** Whether the class is mapped to a table, or is extended or embedded by such classes. */
    static boolean isMapped(ClassSymbol type) {
        return annotations(type).stream()
                .anyMatch(each -> EntityMapping.isKnown(each.type()) || each.is("MappedSuperclass"));
    }

    static TypeDeclaration of(ClassSymbol type) {
        List<Field> fields = new ArrayList<>();
        List<Method> methods = new ArrayList<>();
        for (Symbol member : ASTHelpers.getEnclosedElements(type)) {
            if (member instanceof VarSymbol field && field.getKind().isField() && !field.isStatic()) {
                fields.add(field(field));
            } else if (member instanceof MethodSymbol method) {
                methods.add(method(method));
            }
        }
        return new TypeDeclaration(
                NOWHERE,
                type.isInterface() ? TypeDeclaration.Kind.INTERFACE : TypeDeclaration.Kind.CLASS,
                type.getSimpleName().toString(),
                type.getQualifiedName().toString(),
                variables(type.getTypeParameters()),
                written(type.getInterfaces().prepend(type.getSuperclass())),
                annotations(type),
                fields,
                methods,
                List.of(),
                List.of());
    }

    private static Field field(VarSymbol field) {
        return new Field(
                NOWHERE,
                name(field.type),
                arguments(field.type),
                field.getSimpleName().toString(),
                Field.Visibility.PACKAGE,
                field.getModifiers().contains(Modifier.FINAL),
                Optional.empty(),
                annotations(field));
    }

    private static Method method(MethodSymbol method) {
        return new Method(
                NOWHERE,
                method.getSimpleName().toString(),
                variables(method.getTypeParameters()),
                name(method.getReturnType()),
                arguments(method.getReturnType()),
                method.getParameters().stream()
                        .map(each -> new Parameter(
                                NOWHERE,
                                name(each.type),
                                arguments(each.type),
                                each.getSimpleName().toString(),
                                method.isVarArgs()
                                        && each.equals(method.getParameters().last()),
                                annotations(each)))
                        .toList(),
                method.getThrownTypes().stream().map(ClassSignatures::name).toList(),
                method.isPrivate(),
                annotations(method),
                Optional.empty());
    }

    private static List<TypeParameter> variables(List<Symbol.TypeVariableSymbol> variables) {
        return variables.stream()
                .map(each -> new TypeParameter(each.getSimpleName().toString(), written(each.getBounds())))
                .toList();
    }

    /** Supertypes or bounds as source code lists them, without the implicit {@code Object}. */
    private static List<WrittenType> written(List<Type> types) {
        return types.stream()
                .filter(each -> !each.hasTag(TypeTag.NONE) && !name(each).equals("java.lang.Object"))
                .map(each -> new WrittenType(name(each), arguments(each)))
                .toList();
    }

    private static List<String> arguments(Type type) {
        try {
            return type.getTypeArguments().stream().map(ClassSignatures::name).toList();
        } catch (Symbol.CompletionFailure e) {
            // One member's type is missing from the class path; the other members are still needed.
            return List.of();
        }
    }

    private static String name(Type type) {
        if (type instanceof Type.WildcardType wildcard) {
            return wildcard.kind == BoundKind.UNBOUND ? WrittenType.ANY : name(wildcard.type);
        }
        return type instanceof Type.ArrayType array
                ? name(array.elemtype) + "[]"
                : type.tsym.getQualifiedName().toString();
    }

    static List<Annotation> annotations(Symbol symbol) {
        return symbol.getAnnotationMirrors().stream()
                .map(ClassSignatures::annotation)
                .toList();
    }

    private static Annotation annotation(Attribute.Compound compound) {
        Map<String, Expression> values = new LinkedHashMap<>();
        for (Pair<MethodSymbol, Attribute> each : compound.values) {
            values.put(each.fst.getSimpleName().toString(), value(each.snd));
        }
        return new Annotation(NOWHERE, compound.type.tsym.getQualifiedName().toString(), values);
    }

    private static Expression value(Attribute value) {
        if (value instanceof Attribute.Array array) {
            return new Expression.Array(
                    NOWHERE,
                    Arrays.stream(array.values).map(ClassSignatures::value).toList(),
                    true);
        } else if (value instanceof Attribute.Compound inner) {
            return new Expression.Annotated(NOWHERE, annotation(inner));
        } else if (value instanceof Attribute.Enum constant) {
            return new Expression.Name(NOWHERE, constant.value.getSimpleName().toString(), Facts.NONE);
        } else if (value instanceof Attribute.Class literal) {
            return new Expression.ClassLiteral(NOWHERE, name(literal.classType));
        } else if (value.getValue() instanceof String text) {
            return new Expression.Text(NOWHERE, SqlText.of(text));
        }
        return new Expression.Value(NOWHERE, String.valueOf(value.getValue()));
    }
}
