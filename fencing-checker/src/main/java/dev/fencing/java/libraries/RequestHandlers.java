package dev.fencing.java.libraries;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * How frameworks hand a request to the application. Annotations are given by their simple names. These lists only
 * remove the warning about an unknown entry point, so they need not be complete.
 */
public final class RequestHandlers {

    /** The methods of interceptors and resolvers, which run before a handler and in its persistence context. */
    public static final List<String> BEFORE_HANDLER = List.of("preHandle", "resolveArgument");

    /** The code by which an application keeps one persistence context for a request, whatever Boot's setting is. */
    public static final List<String> OPEN_IN_VIEW = List.of("OpenEntityManagerInView", "OpenSessionInView");

    private static final Pattern METHOD = Pattern.compile(
            "\\w+Mapping|(?:Read|Write|Delete)Operation|(?:Message|GraphQl)?ExceptionHandler|ModelAttribute|InitBinder"
                    + "|GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|(?:Get|Post|Put|Patch|Delete)(?:Exchange)?|PayloadRoot"
                    + "|On(?:Open|Message|Close|Error)|Dgs(?:Query|Mutation|Data)|WebMethod|ManagedOperation|ShellMethod"
                    + "|Handle(?:Before|After)\\w+");

    private static final Pattern CLASS = Pattern.compile(
            "(?:Rest|RepositoryRest)?Controller(?:Advice)?|Path|WebService|(?:Grpc|GRpc|Dubbo)Service|Route|Aspect");

    private static final Pattern TYPE = Pattern.compile(
            "(?:OncePerRequest|Web|Http)?Filter|GenericFilterBean|HttpServlet|HandlerInterceptor|RouterFunction"
                    + "|SecurityFilterChain|UserDetailsService|AuthenticationProvider|\\w+(?:Success|Failure)Handler"
                    + "|\\w*WebSocketHandler|\\w+ImplBase|Authentication\\w+Event");

    private static final List<String> PACKAGES = List.of(
            "org.springframework.web.",
            "org.springframework.security.",
            "org.springframework.graphql.",
            "org.apache.shiro.",
            "jakarta.servlet.http.",
            "javax.servlet.http.",
            "jakarta.ws.rs.",
            "javax.ws.rs.");

    private RequestHandlers() {}

    /** Whether a method with this annotation handles requests. */
    public static boolean isHandler(String annotation) {
        return METHOD.matcher(annotation).matches();
    }

    /** Whether a framework calls a class with this annotation only on behalf of a request or of another method. */
    public static boolean isHandlerClass(String annotation) {
        return CLASS.matcher(annotation).matches();
    }

    /** Whether Spring itself calls a type only to bind a request. The application's own calls of it are followed. */
    public static boolean bindsRequest(String type) {
        return type.startsWith("org.springframework.validation.");
    }

    /** Whether a library's type is a callback or an event that belongs to a request. */
    public static boolean isPartOfRequest(String type) {
        return PACKAGES.stream().anyMatch(type::startsWith)
                || TYPE.matcher(LibraryTypes.simple(type)).matches();
    }

    /**
     * Whether Spring calls a method with this annotation before each handler of its controller, or of all if it is in
     * an advice.
     */
    public static boolean preparesHandler(String annotation) {
        return annotation.equals("ModelAttribute") || annotation.equals("InitBinder");
    }

    /** Whether Spring Data loads an entity by its key for a handler's parameter with this annotation. */
    public static boolean loadsParameter(String annotation) {
        return Set.of("PathVariable", "RequestParam").contains(annotation);
    }
}
