package cases.handlers

import dev.fencing.annotations.FencedHandler
import dev.fencing.runtime.FencingToken
import java.net.URI
import java.net.http.HttpClient
import java.net.http.HttpRequest
import java.net.http.HttpRequest.BodyPublishers
import java.net.http.HttpResponse.BodyHandlers
import java.util.UUID
import org.springframework.mail.MailSender
import org.springframework.mail.SimpleMailMessage

private const val KEY = "Idempotency-Key"

class RestockHandler(private val mail: MailSender) {

    private val http = HttpClient.newHttpClient()

    @FencedHandler
    fun ask(supplier: URI) {
        // expect: none
        val request = HttpRequest.newBuilder(supplier).GET().build()
        http.send(request, BodyHandlers.discarding())
        http.send(HttpRequest.newBuilder(supplier).method("HEAD", BodyPublishers.noBody()).build(), BodyHandlers.discarding())
    }

    @FencedHandler
    fun patch(supplier: URI) {
        // expect: UnmediatedEffect
        http.send(
            HttpRequest.newBuilder(supplier).method("PATCH", BodyPublishers.noBody()).build(),
            BodyHandlers.discarding(),
        )
    }

    /** A key that is another one at each attempt is none. */
    @FencedHandler
    fun randomKey(supplier: URI, body: String) {
        val key = UUID.randomUUID().toString()

        // expect: UnmediatedEffect
        val request = HttpRequest.newBuilder(supplier)
            .header(KEY, key)
            .POST(BodyPublishers.ofString(body))
            .build()
        http.send(request, BodyHandlers.discarding())
    }

    @FencedHandler
    fun stepByStep(supplier: URI, body: String, token: FencingToken) {
        // expect: none
        val key = "${token.jobId()}/restock"
        val builder = HttpRequest.newBuilder(supplier).apply {
            header(KEY, key)
            POST(BodyPublishers.ofString(body))
        }
        http.send(builder.build(), BodyHandlers.discarding())
    }

    /** The first request's key does not stand for the second one. */
    @FencedHandler
    fun twoRequests(supplier: URI, body: String, token: FencingToken) {
        // expect: none
        val first = HttpRequest.newBuilder(supplier)
            .header(KEY, "${token.jobId()}/first")
            .POST(BodyPublishers.ofString(body))
            .build()
        http.send(first, BodyHandlers.discarding())

        // expect: UnmediatedEffect
        val second = HttpRequest.newBuilder(supplier).POST(BodyPublishers.ofString(body)).build()
        http.send(second, BodyHandlers.discarding())
    }

    // expect: none
    @FencedHandler
    fun delegate(message: SimpleMailMessage) = tell(message)

    // expect: UnmediatedEffect
    private fun tell(message: SimpleMailMessage) = mail.send(message)
}
