package shop

class Lost : RuntimeException()
