//! What the search knows about each language: its stemmer, its filler words and its synonyms.

use rust_stemmers::{Algorithm, Stemmer};

/// Words are written in lowercase and separated by spaces. Accents and endings do not matter in synonyms.
pub struct Language {
    pub stemmer: Stemmer,
    /// True if it writes no spaces, so that the words below have to be found inside a text.
    pub joins_words: bool,
    /// Spellings that stand for an accented letter, each with the plain letter.
    pub digraphs: &'static [(&'static str, &'static str)],
    /// Words that say nothing about what the reader is looking for.
    pub fillers: &'static str,
    /// Words that make a query a question about a topic, rather than a request to do something.
    pub questions: &'static str,
    /// Words that make a query a request, whichever word it starts with.
    pub requests: &'static str,
    /// Groups of words with the same meaning, separated by commas. Each group starts with an English word, so that a question
    /// in this language also finds text that has not been translated.
    pub synonyms: &'static str,
}

/// The language with this tag, if the search knows its words.
pub fn language(tag: &str) -> Option<Language> {
    // Each stemmer is created from a constant, so that the compiler can leave out the other languages' algorithms.
    match tag {
        "de" => Some(german()),
        "es" => Some(spanish()),
        "zh" => Some(chinese()),
        _ => None,
    }
}

pub fn english() -> Language {
    Language {
        stemmer: Stemmer::create(Algorithm::English),
        joins_words: false,
        digraphs: &[],
        fillers: "a about actually after all also am an and any are as at be been before being between but by can cannot could \
            d did didn do does doesn don during each explain explained for from get gets go goes got happen happened happens has \
            have how i if in into is isn it its just ll m me mean meaning means must my need needs no not of on or our please re \
            really s should show so some t tell than that the their them then there these they this to us use used uses using \
            ve want was we were what when where which while who why will with won work works would you your \
            able anybody anyone anything anyway aren away basically because certain couldn distributed either ever everybody everyone \
            exact given going hasn haven having here however instead itself lot lots maybe may merely might nobody now ok okay \
            particular people perhaps possible quite rather right said say says shall shouldn simply since somebody \
            somehow someone something still straight such suppose supposed sure thing things those though understand upon very \
            wasn went weren whatever whenever whether whoever whom whose wouldn yet",
        questions: "what why when which who does happens",
        requests: "i make let too",
        synonyms: "crash die dead fail failure down kill outage, node server machine, compare comparison versus vs difference opposed distinction, \
            restart reboot, add join, remove decommission, lose lost loss, slow slower sluggish, stale outdated obsolete, start begin, \
            choose chosen pick select, persist durable durability, isolate disconnect unreachable, lock mutex, leader master, \
            performance speed faster fast quick quickly, kubernetes k8s, member membership, back backward, image picture photo, \
            link connection cable wire, message packet, drop discard throw threw thrown, pause freeze froze frozen suspend, heal repair reconnect, \
            change adjust modify tweak alter, inspect see view look display examine, create make generate, dark black night, \
            animation playback, save download export, delete erase, disable deactivate, enable activate, delay postpone late, \
            reply response respond answer, acknowledge acknowledgment ack, reject refuse deny decline, previous earlier prior, \
            old older former, higher highest greater, lower lowest, large larger big bigger huge, small smaller, \
            short shorter, long longer longest, latest newest newer recent fresh, lag behind trail, \
            duplicate twice, retry resend resent retransmit, configuration config reconfiguration, prove proof, \
            malicious lie liar traitor dishonest, overlap intersect intersection, gap hole, truncate chop trim, \
            overwrite overwritten override, write written wrote, send sent, keep kept retain, hold held, know known knew, \
            forget forgot forgotten, decide decision, win winner beat, enough sufficient suffice, require necessary, \
            prevent avoid, stuck hang stall, safe safety, recover recovery, expire expiry, same identical, \
            several multiple, another else, empty blank, execute apply, protocol algorithm, notify notification, skip omit, \
            fsync flush, drift skew, zookeeper zk, cockroachdb cockroach, application app, drawback downside disadvantage, \
            1 one, 2 two, 3 three, 4 four, 5 five, 6 six, 7 seven, 8 eight",
    }
}

fn german() -> Language {
    Language {
        stemmer: Stemmer::create(Algorithm::German),
        joins_words: false,
        digraphs: &[("ae", "a"), ("oe", "o"), ("ue", "u")],
        fillers: "ab aber als am an auch auf aus bedeutet bei beim bitte braucht da dann das dass dem den der des die diese dieser \
            du durch ein eine einem einen einer eines er erkläre es für funktionieren funktioniert geben geht geschieht gibt \
            haben hat ich ihr im in ins ist kann kein keine können man mein meine meinem meinen mich mir mit muss nach nicht noch nur \
            ob oder passiert sein sich sie sind so soll über um und vom von vor wann war warum was welche welcher welches wenn wer \
            werden weshalb wie wieso wir wird wo wozu zu zum zur zwischen",
        questions: "was warum wieso weshalb wann wer wenn",
        requests: "ich",
        synonyms: "crash absturz abstürzen stürzt abgestürzt ausfall ausfallen ausgefallen fällt stirbt tot, node knoten rechner, \
            leader anführer, election wahl wählen neuwahl, chosen gewählt, vote stimme abstimmung, majority mehrheit, \
            quorum quoren, consensus konsens einigung, compare vergleich unterschied gegen, lab labor, lesson lektion kurs, \
            entry eintrag, write schreiben schreibzugriff, read lesen lesezugriff, lose verlieren verloren verlust, \
            message nachricht, network netz netzwerk, partition trennung getrennt, disk festplatte platte, slow langsam, \
            restart neustart, add hinzufügen aufnehmen, remove entfernen, member mitglied mitgliedschaft, \
            change ändern änderung wechsel, lock sperre, stale veraltet, safety sicherheit, liveness lebendigkeit, value wert, \
            replication replikation replizieren, commit committen committet, latency latenz, throughput durchsatz, \
            availability verfügbarkeit, consistency konsistenz, tolerance toleranz, fault fehler, epoch epoche, \
            candidate kandidat, state zustand, clock uhr, many viele, odd ungerade, even gerade, number zahl anzahl, \
            size größe, rule regel, byzantine byzantinisch, impossible unmöglich, heartbeat herzschlag, 2 zwei, 3 drei, 4 vier, 5 fünf",
    }
}

fn spanish() -> Language {
    Language {
        stemmer: Stemmer::create(Algorithm::Spanish),
        joins_words: false,
        digraphs: &[],
        fillers: "a al como con cual cuales cuando de debe del donde el en entre es esta este esto explica funciona funcionan \
            haber hace hacer hay la las le lo los me mi mis necesito no o ocurre para pasa pero por porque puede pueden puedo que \
            quien se ser si significa sirve sobre son su sus sucede tiene tras un una unos y",
        questions: "qué cuándo quién pasa ocurre",
        requests: "puedo quiero",
        synonyms: "crash cae caen caer caída caído falla fallo muere, node nodo servidor, leader líder líderes, \
            election elección elecciones elegir elige, chosen elegido, vote voto votación, majority mayoría, consensus consenso acuerdo, \
            compare comparar comparación diferencia contra, lab laboratorio, lesson lección lecciones curso, entry entrada, \
            write escribir escritura, read leer lectura, lose perder pierde pérdida, message mensaje, network red, \
            partition partición particiones, disk disco, slow lento, restart reiniciar reinicio, add añadir agregar, \
            remove quitar retirar eliminar, member miembro, change cambio, lock cerrojo bloqueo, stale obsoleto, \
            safety seguridad, liveness vivacidad, value valor, replication replicación replicar, commit confirmar confirmación, \
            latency latencia, availability disponibilidad, consistency consistencia, tolerance tolerancia, epoch época, \
            term mandato, candidate candidato, follower seguidor, state estado, clock reloj, many cuántos, odd impar, \
            number número, size tamaño, rule regla, snapshot instantánea, lease concesión, byzantine bizantino, \
            impossible imposible, heartbeat latido, 2 dos, 3 tres, 4 cuatro, 5 cinco",
    }
}

fn chinese() -> Language {
    Language {
        // Chinese has no endings, and this stemmer leaves it alone.
        stemmer: Stemmer::create(Algorithm::English),
        joins_words: true,
        digraphs: &[],
        fillers: "的 了 吗 呢 是 在 和 与 或 有 会 能 要 把 被 对 从 后 时 中 我 它 都 还 就 不 没有 一个 这个 什么 为什么 为何 怎么 怎么办 \
            怎样 如何 多少 哪个 哪些 是否 如果 可以 需要 应该 发生 意思 请问 解释 工作 之后 以后 时候 之间",
        questions: "什么 为什么 为何 怎么办 哪个 是否 如果 吗",
        requests: "我",
        synonyms: "crash 崩溃 宕机 故障 挂了 挂掉 失效, node 节点 服务器, leader 领导者 领导人 主节点, follower 跟随者 追随者 从节点, \
            candidate 候选人 候选者, election 选举 选主 选出, vote 投票 选票, term 任期, majority 多数派 多数 大多数 过半, \
            quorum 法定人数 法定多数, consensus 共识, consistency 一致性, linearizability 线性一致性 线性一致, log 日志, entry 条目, \
            index 索引, replication 复制, replica 副本, commit 提交, heartbeat 心跳, timeout 超时, partition 分区, network 网络, \
            brain 脑裂, snapshot 快照, compaction 压缩, lease 租约, member 成员, change 变更, configuration 配置, joint 联合, \
            write 写入, read 读取, stale 过期 陈旧, lose 丢失, message 消息, disk 磁盘, persist 持久化, restart 重启, \
            safety 安全性, liveness 活性, availability 可用性, tolerance 容错, latency 延迟, throughput 吞吐量, lock 锁, \
            transaction 事务, byzantine 拜占庭, proposer 提议者, acceptor 接受者, learner 学习者, proposal 提案, promise 承诺, \
            epoch 纪元, livelock 活锁, client 客户端, cluster 集群, compare 区别 比较 对比, failover 故障转移, lab 实验室, \
            lesson 课程, shard 分片, session 会话, broadcast 广播, clock 时钟, odd 奇数, protocol 协议 算法",
    }
}
