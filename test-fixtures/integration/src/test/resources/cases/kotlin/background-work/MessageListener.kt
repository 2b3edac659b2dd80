package org.springframework.amqp.core

/** Stands in for the library's interface. */
fun interface MessageListener {
    fun onMessage(message: Any)
}
