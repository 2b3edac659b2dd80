package cases.handlers

import dev.fencing.annotations.FencedHandler
import dev.fencing.runtime.FencingToken
import java.net.URI
import java.net.http.HttpClient
import java.net.http.HttpRequest
import java.net.http.HttpRequest.BodyPublishers
import java.net.http.HttpResponse.BodyHandlers
import org.springframework.mail.MailSender
import org.springframework.mail.SimpleMailMessage

class ShipmentHandler(private val mail: MailSender) {

    private val http = HttpClient.newHttpClient()

    /** A paused worker sends this a second time, and nobody can tell. */
    @FencedHandler
    fun book(carrier: URI, body: String) {
        // expect: UnmediatedEffect
        val request = HttpRequest.newBuilder(carrier).POST(BodyPublishers.ofString(body)).build()
        http.send(request, BodyHandlers.discarding())
    }

    @FencedHandler
    fun bookOnce(carrier: URI, body: String, token: FencingToken) {
        // expect: none
        HttpRequest.newBuilder(carrier)
            .header("Idempotency-Key", "${token.jobId()}/book")
            .POST(BodyPublishers.ofString(body))
            .build()
            .let { http.send(it, BodyHandlers.discarding()) }
    }

    @FencedHandler
    fun replace(label: URI, etag: String, body: String) {
        // expect: none
        val request = HttpRequest.newBuilder(label)
            .header("If-Match", etag)
            .PUT(BodyPublishers.ofString(body))
            .build()
        http.send(request, BodyHandlers.discarding())
    }

    @FencedHandler
    fun notifyCustomer(to: String) {
        val message = SimpleMailMessage().apply {
            setTo(to)
            text = "On its way"
        }

        // expect: UnmediatedEffect
        mail.send(message)
    }

    /** No job handler. */
    // expect: none
    fun newsletter(message: SimpleMailMessage) = mail.send(message)
}
