package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Sends;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Effects outside the database (requests, messages, mail and object stores) and their deduplication keys. */
public final class ExternalEffects {

    private static final String REQUEST = "java.net.http.HttpRequest";
    private static final String WEB = "org.springframework.web.";
    private static final String AWS = "software.amazon.awssdk.services.";

    static final Library LIBRARY = Library.named("Effects")
            .types(REQUEST)
            .method(new Returns(REQUEST + ".Builder"), "newBuilder")
            .types(REQUEST + ".Builder")
            .method(new Returns(REQUEST + ".Builder"), "*", "POST", "PUT", "DELETE", "PATCH", "method")
            .method(new Sends(), "POST", "PUT", "DELETE", "PATCH")
            .method(new Sends(0), "method")
            .types("java.net.HttpURLConnection", "javax.net.ssl.HttpsURLConnection")
            .method(new Sends(0), "setRequestMethod")
            .types(WEB + "client.RestTemplate", WEB + "client.RestOperations")
            .method(new Sends(), "postFor*", "put", "delete", "patchFor*")
            .method(new Sends(1), "exchange", "execute")
            .method(new Operation.Fetches(), "getFor*")
            .types(WEB + "client.RestClient", WEB + "reactive.function.client.WebClient")
            .method(new Operation.Fetches(), "get")
            .types(
                    WEB + "client.RestClient",
                    WEB + "reactive.function.client.WebClient",
                    "okhttp3.Request.Builder",
                    "jakarta.ws.rs.client.SyncInvoker",
                    "jakarta.ws.rs.client.Invocation.Builder",
                    "javax.ws.rs.client.SyncInvoker",
                    "javax.ws.rs.client.Invocation.Builder")
            .method(new Sends(), "post", "put", "patch", "delete")
            .method(new Sends(0), "method")
            .types(
                    "org.apache.http.client.methods.HttpPost",
                    "org.apache.http.client.methods.HttpPut",
                    "org.apache.http.client.methods.HttpPatch",
                    "org.apache.http.client.methods.HttpDelete",
                    "org.apache.hc.client5.http.classic.methods.HttpPost",
                    "org.apache.hc.client5.http.classic.methods.HttpPut",
                    "org.apache.hc.client5.http.classic.methods.HttpPatch",
                    "org.apache.hc.client5.http.classic.methods.HttpDelete")
            .method(new Sends(), "<init>")
            .types(
                    "org.apache.kafka.clients.producer.Producer",
                    "org.apache.kafka.clients.producer.KafkaProducer",
                    "org.springframework.kafka.core.KafkaTemplate",
                    "org.springframework.kafka.core.KafkaOperations",
                    "org.springframework.amqp.core.AmqpTemplate",
                    "org.springframework.amqp.rabbit.core.RabbitTemplate",
                    "org.springframework.amqp.rabbit.core.RabbitOperations",
                    "org.springframework.jms.core.JmsTemplate",
                    "org.springframework.jms.core.JmsOperations",
                    "org.springframework.cloud.stream.function.StreamBridge",
                    "io.awspring.cloud.sqs.operations.SqsTemplate",
                    "jakarta.jms.MessageProducer",
                    "jakarta.jms.JMSProducer",
                    "javax.jms.MessageProducer",
                    "javax.jms.JMSProducer",
                    "org.apache.pulsar.client.api.Producer",
                    "org.springframework.mail.MailSender",
                    "org.springframework.mail.javamail.JavaMailSender",
                    "org.springframework.mail.javamail.JavaMailSenderImpl",
                    "jakarta.mail.Transport",
                    "javax.mail.Transport")
            .method(new Sends(), "send*", "convertAndSend", "convertSendAndReceive")
            .types("com.rabbitmq.client.Channel", "io.nats.client.Connection", AWS + "sns.SnsClient")
            .method(new Sends(), "basicPublish", "publish*")
            .types(AWS + "sqs.SqsClient", AWS + "sqs.SqsAsyncClient")
            .method(new Sends(), "sendMessage*")
            .types(
                    AWS + "s3.S3Client",
                    AWS + "s3.S3AsyncClient",
                    "com.amazonaws.services.s3.AmazonS3",
                    "io.minio.MinioClient")
            .method(new Sends(), "putObject", "deleteObject*", "copyObject", "removeObject*")
            .types("com.google.cloud.storage.Storage")
            .method(new Sends(), "create", "update", "delete", "copy")
            .types("com.azure.storage.blob.BlobClient")
            .method(new Sends(), "upload*", "delete*")
            .build();

    private static final Set<String> KEYS = Set.of(
            "ifmatch",
            "ifnonematch",
            "ifunmodifiedsince",
            "ifgenerationmatch",
            "generationmatch",
            "doesnotexist",
            "repeatabilityrequestid",
            "paypalrequestid",
            "clienttoken",
            "clientrequesttoken");

    private static final Set<String> NONDETERMINISTIC = Set.of(
            "randomUUID",
            "random",
            "nextInt",
            "nextLong",
            "nextBytes",
            "randomAlphanumeric",
            "nanoTime",
            "currentTimeMillis",
            "now");

    private static final Pattern DECLARED_REQUEST = Pattern.compile("(Post|Put|Patch|Delete)(Exchange|Mapping)");

    private ExternalEffects() {}

    /** Whether an annotation, by its simple name, makes a method of a client interface send a request. */
    public static boolean declaresRequest(String annotation) {
        return DECLARED_REQUEST.matcher(annotation).matches();
    }

    /** Whether a header, property or method of this name carries a deduplication key or a precondition. */
    public static boolean isKey(String name) {
        String plain = name.replaceAll("[^\\p{Alnum}]", "").toLowerCase(Locale.ROOT);
        String bare = plain.startsWith("set") ? plain.substring(3) : plain;
        return KEYS.contains(bare) || bare.contains("idempoten") || bare.contains("deduplication");
    }

    /** Whether a method sends a prepared request. */
    public static boolean isSent(String method) {
        return method.startsWith("send") || method.startsWith("execute") || method.equals("exchange");
    }

    /** Whether a method returns a different value on each attempt. */
    public static boolean isNondeterministic(String method) {
        return NONDETERMINISTIC.contains(method);
    }

    public static boolean changesFile(String type, String method) {
        return type.matches("java\\.(io\\.File|nio\\.file\\.Files)")
                && method.matches("(delete|write|move|copy|rename).*");
    }
}
