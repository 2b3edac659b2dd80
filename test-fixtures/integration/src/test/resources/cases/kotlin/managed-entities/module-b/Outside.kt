package shop

import jakarta.persistence.EntityManager
import org.springframework.beans.BeanUtils
import org.springframework.data.domain.PageRequest
import org.springframework.data.repository.findByIdOrNull

class Outside(
    private val products: Products,
    private val bundles: Bundles,
    private val em: EntityManager,
    private val cache: Map<String, List<Product>>,
) {
    data class Form(val name: String) {
        fun applyTo(product: Product) { product.name = name }
    }

    class View(var name: String = "")

    fun loaded(id: Long, form: Form) {
        val product = products.findByIdOrNull(id) ?: throw NoSuchElementException()

        // expect: UnfencedWrite
        products.findById(id).orElseThrow().name = "a"

        // expect: UnfencedWrite
        product.sold++

        // expect: UnfencedWrite
        product.retire()

        // expect: UnfencedWrite
        product.annotate("a")

        // expect: UnfencedWrite
        product.price.add(1)

        // expect: UnfencedWrite
        product.price.cents = 0

        // expect: UnfencedWrite
        product.tags += "a"

        // expect: UnfencedWrite
        product.dropEmptyTags()

        // expect: UnfencedWrite
        product.named("a").named("b")

        // expect: UnfencedWrite
        (product as Named).name = "a"

        // expect: UnfencedWrite
        form.applyTo(product)

        // expect: UnfencedWrite
        BeanUtils.copyProperties(form, product)

        // expect: UnfencedWrite
        Brand().adopt(product)

        // expect: UnfencedWrite
        em.find(Product::class.java, id).name = "a"

        // expect: UnfencedWrite
        products.reset()

        // expect: UnfencedWrite
        products.deleteByName("a")

        // expect: IndirectWrite
        bundles.deleteById(id)
    }

    fun containers(any: Any) {
        // expect: UnfencedWrite
        products.findAll().forEach(Product::retire)

        // expect: UnfencedWrite
        products.findByName("a")?.let { it.name = "b" }

        // expect: UnfencedWrite
        products.findAll(PageRequest.of(0, 9)).content.first().retire()

        // expect: UnfencedWrite
        products.findAll().map { it.price }.forEach { it.add(1) }

        // expect: UnfencedWrite
        products.findAll().associateBy { it.id }[1L]?.retire()

        // expect: UnfencedWrite
        products.findAll().groupBy(Product::name).forEach { (_, all) -> all[0].retire() }

        // expect: UnfencedWrite
        for ((_, all) in cache) for (each in all) each.retire()

        // expect: UnfencedWrite
        em.createQuery("from Product", Product::class.java).resultStream.forEach { it.sold = 0 }

        // expect: UnfencedWrite
        if (any is Product) any.retire()

        // expect: UnfencedWrite
        listOf("a").forEach(products.getReferenceById(1L)::named)

        // expect: UnfencedWrite
        (products.findByName("a") ?: Product()).name = "b"

        val mixed = mutableListOf(Product())
        products.findAll().forEach(mixed::add)

        // expect: UnfencedWrite
        mixed.forEach(Product::retire)
    }

    fun associations(shelf: Shelf, brand: Brand) {
        val children = shelf.children

        // expect: UnfencedWrite
        shelf.children.clear()

        // expect: UnfencedWrite
        children.removeAll { it.sold == 0 }

        // expect: UnfencedWrite
        shelf.empty()

        // expect: UnfencedWrite
        trim(children)

        // expect: UnfencedWrite
        brand.retireAll()

        // expect: UnfencedWrite
        brand.renameAll("a")
    }

    private fun trim(list: MutableList<*>) { list.removeAt(0) }

    fun harmless(product: Product, shelf: Shelf, brand: Brand, bundle: Bundle) {
        product.label = "a"
        product.keywords().clear()
        product.tags.size
        product.score(1)
        product.copy().retire()
        (product.price + 1).add(1)
        product.brand?.annotate("a")
        brand.fee.add(1)
        brand.products.clear()
        shelf.title = "a"
        shelf.children.sortBy { it.name }
        shelf.children.toMutableList().clear()
        products.findAll().removeAll { it.sold == 0 }
        products.findAll().map { View() }.forEach { it.name = "a" }
        BeanUtils.copyProperties(product, View())
        Thread.currentThread().name = product.name
        bundles.save(bundle)
    }

    fun building(form: Form, names: List<String>): List<Product> {
        val product = products.findByName("a") ?: Product().also {
            it.named("a").price.add(1)
            it.tags += "a"
            form.applyTo(it)
        }
        Product.create("a").retire()
        val all = mutableListOf<Product>()
        for (name in names) {
            all += Product.create(name)
        }
        all.forEach(Product::retire)
        Brand().run {
            adopt(Product())
            retireAll()
        }
        return names.map(Product::create).onEach { it.sold = 1 }
    }

    fun saving() {
        val product = Product().apply { name = "a" }

        // expect: UnfencedWrite
        em.persist(product)

        // expect: UnfencedWrite
        product.name = "b"
    }
}
