(function(){
var root=document.documentElement,q=function(s,e){return Array.prototype.slice.call((e||document).querySelectorAll(s))};
var t=document.getElementById('theme');
t.hidden=false;
t.addEventListener('click',function(){
var dark=root.dataset.theme?root.dataset.theme==='dark':matchMedia('(prefers-color-scheme: dark)').matches;
root.dataset.theme=dark?'light':'dark';});
var go=document.getElementById('play');
if(go){go.hidden=false;go.addEventListener('click',function(){
var f=document.createElement('iframe');f.title=go.textContent;f.srcdoc=JSON.parse(document.getElementById('player').textContent);
document.getElementById('stage').appendChild(f);go.parentNode.removeChild(go);});}
q('.timeline').forEach(function(timeline){
// The cursor runs through the whole section: the charts at its top, and the lanes of the timeline.
var box=timeline.closest('section'),end=+timeline.dataset.end,cursors=q('.cursor',box),log=box.querySelector('.log'),rows=q('tr[data-t]',box),moments=q('li[data-t]',box),pinned=null;
var dock=box.querySelector('.dock'),now=box.querySelector('.now');
function show(at){cursors.forEach(function(c){var x=Math.min(1,Math.max(0,at/end));c.style.display='block';c.style.left=100*x+'%';c.className=x>.9?'cursor end':'cursor';c.firstChild.textContent=at.toFixed(2)+' s'})}
function hide(){cursors.forEach(function(c){c.style.display='none'})}
function last(at,sys){var l=null;rows.forEach(function(r){if(!r.hidden&&(!sys||r.dataset.s===sys)&&+r.dataset.t<=at)l=r});return l}
function say(r){if(now)now.textContent=r?q('td',r).map(function(c){return c.textContent.trim()}).join('  '):''}
function mark(el){q('.on',box).forEach(function(o){o.classList.remove('on')});if(el)el.classList.add('on')}
function pin(at,el){if(pinned===at&&el&&el.classList.contains('on')){pinned=null;mark(null);hide();say(null);return}
pinned=at;mark(el);show(at)}
// The pointer moves the cursor and nothing else: lanes and events stay where the reader has them.
q('.lanes',box).forEach(function(l){
var sys=l.closest('[data-s]').dataset.s;
function at(e){var b=q('.bands',l)[0].getBoundingClientRect(),x=(e.clientX-b.left)/b.width;return x>=0&&x<=1?x*end:null}
l.addEventListener('mousemove',function(e){var a=at(e);if(a!==null){show(a);say(last(a,sys))}});
l.addEventListener('mouseleave',function(){if(pinned===null){hide();say(null)}else{show(pinned);say(q('tr.on',box)[0])}});
l.addEventListener('click',function(e){var a=at(e);if(a===null)return;
var r=last(a,sys);pin(a,r);say(r);if(r&&dock.open)log.scrollTop=r.offsetTop-log.clientHeight/2});});
function reach(r){r.tabIndex=0;r.addEventListener('keydown',function(e){if(e.key==='Enter'||e.key===' '){e.preventDefault();r.click()}})}
moments.forEach(function(m){reach(m);m.addEventListener('click',function(){pin(+m.dataset.t,m);if(pinned!==null)say(last(pinned,m.closest('.sys').dataset.s))})});
if(!log)return;
box.classList.add('docked');dock.open=false;
var word=box.querySelector('.f-word'),sys=box.querySelector('.f-sys'),host=box.querySelector('.f-host'),count=box.querySelector('.f-count');
rows.forEach(function(r){reach(r);r.addEventListener('click',function(){pin(+r.dataset.t,r);if(pinned===null)return;say(r);
q('.sys',box).forEach(function(s){if(s.dataset.s!==r.dataset.s)return;
var b=s.getBoundingClientRect(),top=dock.getBoundingClientRect().top;
if(b.bottom<60||b.top>top-60)scrollBy({top:b.top-12,behavior:'smooth'})})})});
function filter(){var w=word.value.toLowerCase(),n=0;rows.forEach(function(r){
var ok=(!sys.value||r.dataset.s===sys.value)&&(!host.value||r.dataset.h===host.value)&&(!w||r.textContent.toLowerCase().indexOf(w)>=0);
r.hidden=!ok;if(ok)n++});count.textContent=n+' / '+rows.length}
[word,sys,host].forEach(function(i){i.hidden=false;i.addEventListener('input',filter)});filter();});
})();
