package org.springframework.kafka.annotation

/** Stands in for the library's annotation. */
annotation class KafkaHandler

/** Stands in for the library's annotation. */
annotation class KafkaListener(val topics: String)
