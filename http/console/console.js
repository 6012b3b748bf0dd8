// The console works without this file. It only saves a step.
"use strict";

document.documentElement.classList.add("scripted");

// "Copy" copies the text of the element that it names, and says so.
addEventListener("click", async ({ target }) => {
  if (!target.dataset?.copy) return;
  try {
    await navigator.clipboard.writeText(document.getElementById(target.dataset.copy).textContent);
    target.textContent = "Copied";
  } catch {
    target.textContent = "Could not copy. Select the text instead.";
  }
});

// "/" goes to the search, j and k to the next and previous row or card.
addEventListener("keydown", (e) => {
  if (e.ctrlKey || e.metaKey || e.altKey || e.target.matches("input, textarea, select")) return;
  if (e.key === "/") {
    e.preventDefault();
    document.querySelector("[type=search]")?.focus();
  }
  if (e.key === "j" || e.key === "k") {
    const all = [...document.querySelectorAll(".card h2 a, td.what > a:first-child")];
    const now = all.indexOf(document.activeElement);
    all[Math.min(all.length - 1, Math.max(0, now + (e.key === "j" ? 1 : -1)))]?.focus();
  }
});

// Enter in the input of a row presses that row's button, and not the one that sends all ticked rows.
addEventListener("keydown", (e) => {
  if (e.key !== "Enter" || !e.target.matches("input[data-in-row]")) return;
  e.preventDefault();
  e.target.closest("tr").querySelector("button").click();
});

// An upload may take minutes, so its form says that it is under way.
addEventListener("submit", ({ target }) => {
  if (target.enctype !== "multipart/form-data" || target.querySelector("progress")) return;
  const line = Object.assign(document.createElement("label"), { className: "progress", textContent: "Uploading and reading the file…" });
  line.append(document.createElement("progress"));
  target.append(line);
  addEventListener("pageshow", () => line.remove());
});

// A live page asks for itself again. What is new waits while somebody reads or decides.
function live(line) {
  const content = document.getElementById("content"), says = line.firstElementChild;
  const pause = Object.assign(document.createElement("button"), { className: "plain", textContent: "Pause" });
  const news = Object.assign(document.createElement("button"), { className: "button main news", hidden: true });
  let paused = false, heard = says.querySelector("time").textContent, every = line.dataset.live;

  const say = (words, className = "") => says.textContent === words || Object.assign(says, { textContent: words, className });
  const inUse = () => content.querySelector(".ask:target, :focus, .card, details[open]") || !getSelection().isCollapsed || (scrollY > 0 && content.querySelector(".feed"));

  function offer(fresh) {
    const commands = [...fresh.querySelectorAll(".feed tbody[id]")].filter((row) => !document.getElementById(row.id)).length;
    news.textContent = commands ? `Show ${commands} new command${commands > 1 ? "s" : ""}` : "Show what has changed";
    news.onclick = () => {
      if (content.querySelector(".ask:target")) location.hash = "back";
      content.replaceChildren(...fresh.childNodes);
      news.hidden = true;
    };
    news.hidden = fresh.textContent === content.textContent;
    if (!news.hidden && !inUse()) news.onclick();
  }

  async function look() {
    const answer = await fetch(location.href, { signal: AbortSignal.timeout(15000) });
    if (answer.redirected) return location.reload();
    const page = new DOMParser().parseFromString(await answer.text(), "text/html"), next = page.querySelector("[data-live]");
    if (!answer.ok && !next) throw new Error(answer.statusText);
    if (paused) return;
    offer(page.getElementById("content"));
    [every, heard, line.hidden] = [next?.dataset.live, next?.querySelector("time").textContent, !next];
    say("Live");
  }

  async function beat() {
    if (!paused && !document.hidden) await look().catch(() => say(`The node has not responded since ${heard}. This page may be out of date.`, "look"));
    if (every) setTimeout(beat, every);
  }

  pause.onclick = () => {
    paused = !paused;
    pause.textContent = paused ? "Resume" : "Pause";
    say(paused ? "Paused" : "Live");
  };
  line.querySelector("a").replaceWith(pause);
  content.before(news);
  say("Live");
  setTimeout(beat, every);
}

document.querySelectorAll("[data-live]").forEach(live);

// The difference on the page for reconciling follows the ticks.
addEventListener("change", () => {
  const output = document.querySelector("output[data-units]");
  if (!output) return;
  const { units, decimals, currency } = output.dataset;
  const rest = [...document.querySelectorAll(".ticks :checked")].reduce((sum, box) => sum - Number(box.dataset.units), Number(units));
  output.textContent = `${(rest / 10 ** decimals).toLocaleString("en", { minimumFractionDigits: decimals })} ${currency}`;
});
