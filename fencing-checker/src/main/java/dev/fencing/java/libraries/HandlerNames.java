package dev.fencing.java.libraries;

/**
 * The qualified names that show a method to handle requests. Unlike {@link RequestHandlers}, these lists accept writes,
 * so they have no suffixes and no whole packages.
 */
public final class HandlerNames {

    private static final NamePattern IN_CONTROLLER = new NamePattern(
            "org\\.springframework\\.(?:web\\.bind\\.annotation\\.(?:(?:Request|Get|Post|Put|Patch|Delete)Mapping|ExceptionHandler|ModelAttribute)"
                    + "|web\\.service\\.annotation\\.(?:Http|Get|Post|Put|Patch|Delete)Exchange"
                    + "|graphql\\.data\\.method\\.annotation\\.(?:Query|Mutation|Schema|Batch)Mapping"
                    + "|messaging\\.handler\\.annotation\\.MessageMapping)"
                    + "|io\\.micronaut\\.http\\.annotation\\.(?:Get|Post|Put|Patch|Delete)");

    private static final NamePattern IN_ANY_CLASS =
            new NamePattern("(?:jakarta|javax)\\.ws\\.rs\\.(?:GET|POST|PUT|PATCH|DELETE)"
                    + "|org\\.springframework\\.boot\\.actuate\\.endpoint\\.annotation\\.(?:Read|Write|Delete)Operation"
                    + "|org\\.springframework\\.ws\\.server\\.endpoint\\.annotation\\.PayloadRoot"
                    + "|com\\.netflix\\.graphql\\.dgs\\.Dgs(?:Query|Mutation|Data)");

    private static final NamePattern CONTROLLER = new NamePattern(
            "org\\.springframework\\.(?:stereotype\\.Controller|web\\.bind\\.annotation\\.(?:RestController|(?:Rest)?ControllerAdvice)"
                    + "|data\\.rest\\.webmvc\\.(?:RepositoryRest|BasePathAware)Controller)"
                    + "|io\\.micronaut\\.http\\.annotation\\.Controller");

    private static final NamePattern REQUEST = new NamePattern(
            "(?:jakarta|javax)\\.servlet\\.(?:http\\.Http)?ServletRequest|io\\.grpc\\.stub\\.StreamObserver");

    private HandlerNames() {}

    /** Whether a method with this annotation handles requests if its class is a controller. Clients use them too. */
    public static boolean handlesInController(String annotation) {
        return IN_CONTROLLER.matches(annotation);
    }

    public static boolean handlesInAnyClass(String annotation) {
        return IN_ANY_CLASS.matches(annotation);
    }

    public static boolean isController(String annotation) {
        return CONTROLLER.matches(annotation);
    }

    /** Whether a server passes an object of this type to its callbacks, such as a filter, for each request. */
    public static boolean isRequest(String type) {
        return REQUEST.matches(type);
    }
}
